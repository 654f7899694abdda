using KvHistory;
using KvNode.Membership;
using KvSimulation.Invariants;
using KvSimulation.Plans;
using KvSimulation.Routines;
using RingChange = KvNode.Membership.RingChange;

namespace KvSimulation.Faults;

/// <summary>
/// Changes the members as docs/operate/members.md describes. A step that is not possible at its time is left out. A
/// machine that has left the ring is emptied, and may join again under the same address.
/// </summary>
internal sealed class RingOperator
{
    private const int LooksPerBackup = 4;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Retry = TimeSpan.FromMilliseconds(100);

    private readonly SimulationWorld _world;
    private readonly Cluster _cluster;
    private readonly StoredRings _rings;
    private readonly DataLosses _losses;
    private readonly int _fewest;

    /// <summary>Null with <c>async</c> durability, where an acknowledged write need not be on a disk yet.</summary>
    private readonly WholeCopies? _copies;

    /// <summary>The addresses that the operator has ever declared dead.</summary>
    private readonly HashSet<string> _removed = [];

    private int _looks;
    private bool _mayHaveHiddenWrites;
    private int _size;

    public RingOperator(SimulationWorld world, Cluster cluster, RunOptions options, History history)
    {
        _world = world;
        _cluster = cluster;
        _rings = cluster.Rings;
        _losses = new DataLosses(cluster);
        (_fewest, _size) = (options.Members!.Fewest, options.Nodes);
        _copies = options.HasAsyncDurability ? null : new WholeCopies(world, cluster, options.Members, history);
        Fleet = new Fleet(world, cluster, history);
        Playbook = new Playbook(world, cluster, Fleet, _losses, options.Members, options.Zones);
    }

    public Fleet Fleet { get; }

    public Playbook Playbook { get; }

    /// <summary>Machines that no node has in its ring.</summary>
    private IEnumerable<Machine> Spare => _cluster.Machines.Where(machine => !machine.IsInUse && IsUnknown(machine));

    private IEnumerable<Machine> Wanted => _cluster.InUse.Where(IsWanted);

    private bool MayShrink => Wanted.Count() > _fewest;

    /// <inheritdoc cref="OldBackups.Make"/>
    public void MakeOldBackups(Prelude prelude) => OldBackups.Make(_cluster, _losses, prelude);

    /// <summary>Looks after the ring from now on.</summary>
    public void Poll()
    {
        // A routine that has ended since the last look may have hidden the writes after that look too.
        if (Playbook.MayHideWrites || _mayHaveHiddenWrites)
            _copies?.Forget();
        else
            Fleet.Objections.UnionWith(_copies?.Objections() ?? []);
        _mayHaveHiddenWrites = Playbook.MayHideWrites;
        if (++_looks % LooksPerBackup == 0)
            _losses.BackUpAll();
        else if (_looks % LooksPerBackup == 1)
            Playbook.Rollbacks.TakeSnapshots();
        foreach (var machine in _cluster.Machines.Where(machine => !_cluster.Strays.Contains(machine)))
            LookAfter(machine);
        if (Playbook.Runner.Running is null)
            Playbook.Zones?.LookAfter(_looks);
        if (_rings.Merged.Members.Length is var size && size != _size)
            _cluster.Reached.Add($"ring {(size > _size ? "grown" : "shrunk")} to {_size = size}");
        _world.After(LookInterval, Poll);
    }

    /// <param name="length">How long a node that loses its data stays down, or a mistake goes unnoticed.</param>
    public void Begin(MemberChange change, TimeSpan length)
    {
        if ((FaultKinds.Routines | FaultKinds.Zones).HasFlag(change.Kind))
            Playbook.Runner.Add(change, length);
        else if (Playbook.Allows(change) && Fleet.Pick(CandidatesFor(change), change.Whom) is { } machine)
            Begin(change, machine, length);
        else if (change.Patience > Retry)
            _world.After(Retry, () => Begin(change with { Patience = change.Patience - Retry }, length));
    }

    private void Begin(MemberChange change, Machine machine, TimeSpan downFor)
    {
        Fleet.Note($"{change.Name} n{machine.Number}");
        _cluster.Reached.Add($"step: {change.Name}");
        if (change.Kind == FaultKinds.Loss)
            Destroy(machine, change, downFor);
        if (change.Step == MemberStep.JoinRestored && Fleet.Pick(_losses.BackedUp, change.Through) is { } owner)
            _cluster.Reached.Add("backup restored on a joiner", _losses.TryRestore(owner, machine, pick: 0) ? 1 : 0);
        if (change.Step is MemberStep.Join or MemberStep.JoinRestored)
            Fleet.Start(machine, Fleet.Joining(machine));
        else if (CommandOf(change, machine) is { } command)
            Fleet.Send(command, change.Through);
    }

    private IEnumerable<Machine> CandidatesFor(MemberChange change) =>
        CandidatesFor(change.Step).Where(machine => change.MayHit(machine.Number));

    private IEnumerable<Machine> CandidatesFor(MemberStep step) => step switch
    {
        MemberStep.Join or MemberStep.JoinRestored => Spare,
        MemberStep.TakeIn => Spare.Concat(_cluster.InUse.Except(Wanted)),
        MemberStep.Leave when MayShrink => Wanted,
        MemberStep.Replace when Spare.Any() => Wanted,
        MemberStep.Cancel when RingMove.NextLayout(_rings.Merged) is not null => _cluster.InUse,
        MemberStep.Remove when MayShrink => _losses.Candidates(),
        MemberStep.ReplaceDead when Spare.Any() => _losses.Candidates(),
        MemberStep.Empty or MemberStep.Restore => _losses.Candidates(),
        _ => [],
    };

    private RingChange? CommandOf(MemberChange change, Machine machine) => change.Step switch
    {
        MemberStep.TakeIn => Offer(machine),
        MemberStep.Leave => new TakeOut(machine.Address),
        MemberStep.Replace => new ReplaceNode(machine.Address, Offer(Spare.First()).Address, IsDead: false),
        MemberStep.ReplaceDead => new ReplaceNode(Removal(machine).Address, Offer(Spare.First()).Address, IsDead: true),
        MemberStep.Cancel => Cancellation(),
        _ => null,
    };

    private void Destroy(Machine machine, MemberChange change, TimeSpan downFor)
    {
        // The only first member of a ring would take itself for that whole ring.
        var mayBeginAsFounder = machine.Config.Ring.Count > 2;
        Fleet.Empty(machine);
        machine.IsInUse = change.Step is MemberStep.Empty or MemberStep.Restore;
        machine.Config = mayBeginAsFounder && change.Through % 3 == 0 ? Fleet.Founding : Fleet.Joining(machine);
        if (change.Step == MemberStep.Restore && _losses.TryRestore(machine, machine, change.Through))
            _cluster.Reached.Add("backup restored");
        _world.After(downFor, machine.StartUnlessRunning);
    }

    private void LookAfter(Machine machine)
    {
        var (own, node) = (_rings.Of(machine), _rings.Merged.Find(machine.Address));
        if (_rings.Merged.Nodes.Any(one => one.IsDead && one.Address == machine.Address)
            && !_removed.Contains(machine.Address))
            Fleet.Objections.Add($"n{machine.Number} was declared dead, but not by the operator");
        if (!machine.IsInUse && node is { IsDead: false })
        {
            // The ring refuses to lose its last node, so the others must stay then.
            Fleet.Send(Wanted.Any() ? Removal(machine) : new Together([Cancellation(), Removal(machine)]), _looks);
        }
        else if (own is not null && (node is null ? IsUnknown(machine) : IsOrphaned(own, node)))
        {
            Fleet.Note($"n{machine.Number} is outside the ring, and is switched off");
            Fleet.SwitchOff(machine);
        }
        else if (WhyStartAnew(machine, own, node) is { } reason)
        {
            Fleet.Note($"n{machine.Number} {reason}, and joins anew, emptied");
            machine.Erase();
            Fleet.Start(machine, Fleet.Joining(machine));
        }
        else if (machine.IsInUse && own is null && machine.Config.Join.Count > 0)
        {
            machine.Config = Fleet.Joining(machine);
        }
    }

    /// <summary>The cases in which a start fails, and says to use an empty folder.</summary>
    private string? WhyStartAnew(Machine machine, RingState? own, RingNode? node)
    {
        // It was taken in again while it was down.
        if (!machine.IsUp && own is not null && own.Find(machine.Address) is null && node is { IsDead: false })
            return "has left";
        return Fleet.IsRightlyRefused(machine) ? "holds data from before a loss" : null;
    }

    private TakeIn Offer(Machine machine)
    {
        if (!machine.IsInUse)
            Fleet.Start(machine, Fleet.Alone);
        return new TakeIn(machine.Address);
    }

    private DeclareDead Removal(Machine machine)
    {
        _removed.Add(machine.Address);
        return new DeclareDead(machine.Address);
    }

    private CancelMove Cancellation()
    {
        Playbook.Copies.NoteCancel();
        return new CancelMove();
    }

    private bool IsWanted(Machine machine) => _rings.Merged.Find(machine.Address)?.IsWanted == true;

    /// <summary>No member calls a node whose join was cancelled, and all that this one would call are gone.</summary>
    private bool IsOrphaned(RingState own, RingNode node) => node is { Status: RingStatus.Joining, IsWanted: false }
        && own.Members.All(
            member => _rings.Merged.Find(member.Address) is null && !_cluster.MachineAt(member.Address).IsUp);

    private bool IsUnknown(Machine machine) =>
        _cluster.InUse.All(other => other == machine || _rings.Of(other)?.Find(machine.Address) is null);
}
