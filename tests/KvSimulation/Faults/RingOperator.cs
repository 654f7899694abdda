using Simulator;
using KvHistory;
using KvNode.Membership;
using KvNode.Ring;
using KvSimulation.Plans;
using KvSimulation.Running;
using RingChange = KvNode.Membership.RingChange;

namespace KvSimulation.Faults;

/// <summary>
/// Changes the members as docs/moves.md tells an operator to. A step that is not possible at its time is left out. A
/// machine that has left the ring is emptied, and may join again under the same address.
/// </summary>
internal sealed class RingOperator(SimulationWorld world, Cluster cluster, RunOptions options, History history)
{
    private const int LooksPerBackup = 4;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);

    private readonly DataLosses _losses = new(cluster);
    private readonly NodeConfig _founding = cluster.Machines[0].Config;
    private readonly StoredRings _rings = cluster.Rings;
    private int _looks;
    private int _size = options.Nodes;

    /// <summary>When a disk was last destroyed, in ticks; 0 = never.</summary>
    public long LastLoss { get; private set; }

    /// <summary>Machines that no node has in its ring.</summary>
    private IEnumerable<Machine> Spare => cluster.Machines.Where(machine => !machine.IsInUse && IsUnknown(machine));

    private IEnumerable<Machine> Wanted => cluster.InUse.Where(IsWanted);

    private bool MayShrink => Wanted.Count() > options.Members!.Fewest;

    /// <summary>Looks after the ring from now on.</summary>
    public void Look()
    {
        if (++_looks % LooksPerBackup == 0)
            _losses.BackUpAll();
        foreach (var machine in cluster.Machines)
            LookAfter(machine);
        if (_rings.Merged.Members.Length is var size && size != _size)
            cluster.Reached.Add($"ring {(size > _size ? "grown" : "shrunk")} to {_size = size}");
        world.After(LookInterval, Look);
    }

    /// <param name="downFor">How long a node that loses its data stays down.</param>
    public void Begin(MemberChange change, TimeSpan downFor)
    {
        if (Pick(CandidatesFor(change.Step), change.Whom) is not { } machine)
            return;
        var step = change.Step.ToString().ToLowerInvariant();
        history.Add(new Event(world.Ticks, $"operator: {step} n{machine.Number}"));
        cluster.Reached.Add($"step: {step}");
        if (change.Kind == FaultKinds.Loss)
            Destroy(machine, change, downFor);
        if (change.Step == MemberStep.Join)
            Start(machine, Joining(machine));
        else if (CommandOf(change, machine) is { } command)
            Send(command, change.Through);
    }

    private IEnumerable<Machine> CandidatesFor(MemberStep step) => step switch
    {
        MemberStep.Join => Spare,
        MemberStep.TakeIn => Spare.Concat(cluster.InUse.Except(Wanted)),
        MemberStep.Leave when MayShrink => Wanted,
        MemberStep.Replace when Spare.Any() => Wanted,
        MemberStep.Cancel when !RingMove.Next(_rings.Merged).IsEmpty => cluster.InUse,
        MemberStep.Remove when MayShrink => _losses.Candidates(),
        MemberStep.ReplaceDead when Spare.Any() => _losses.Candidates(),
        MemberStep.Empty or MemberStep.Restore => _losses.Candidates(),
        _ => [],
    };

    private RingChange? CommandOf(MemberChange change, Machine machine) => change.Step switch
    {
        MemberStep.TakeIn => Offer(machine),
        MemberStep.Leave => new TakeOut(machine.Address),
        MemberStep.Replace => new Together([Offer(Spare.First()), new TakeOut(machine.Address)]),
        MemberStep.ReplaceDead => new Together([Offer(Spare.First()), new DeclareDead(machine.Address)]),
        MemberStep.Cancel => new CancelMove(),
        _ => null,
    };

    private void Destroy(Machine machine, MemberChange change, TimeSpan downFor)
    {
        // The only first member of a ring would take itself for that whole ring.
        var mayBeginAsFounder = options.Nodes > 2 && machine.Config == _founding;
        LastLoss = world.Ticks;
        machine.Erase();
        machine.IsInUse = change.Step is MemberStep.Empty or MemberStep.Restore;
        machine.Config = mayBeginAsFounder && change.Through % 3 == 0 ? _founding : Joining(machine);
        if (change.Step == MemberStep.Restore && _losses.TryRestore(machine, change.Through))
            cluster.Reached.Add("backup restored");
        world.After(downFor, machine.StartUnlessRunning);
    }

    private void LookAfter(Machine machine)
    {
        var (own, node) = (_rings.Of(machine), _rings.Merged.Find(machine.Address));
        if (!machine.IsInUse && node is { IsDead: false })
        {
            // The ring refuses to lose its last node, so the others must stay then.
            var removal = new DeclareDead(machine.Address);
            Send(Wanted.Any() ? removal : new Together([new CancelMove(), removal]), _looks);
        }
        else if (own is not null && node is null && IsUnknown(machine))
        {
            history.Add(new Event(world.Ticks, $"operator: n{machine.Number} has left, and is switched off"));
            machine.Erase();
            machine.IsInUse = false;
        }
        else if (!machine.IsUp && own is not null && own.Find(machine.Address) is null && node is { IsDead: false })
        {
            // It was taken in again while it was down. Its start fails, and says to do this.
            history.Add(new Event(world.Ticks, $"operator: n{machine.Number} has left, and joins anew, emptied"));
            machine.Erase();
            Start(machine, Joining(machine));
        }
        else if (own is not null && node is { Status: RingStatus.Joining, IsWanted: false } && IsOrphaned(own))
        {
            history.Add(new Event(world.Ticks, $"operator: n{machine.Number} is not to join, and is switched off"));
            machine.Erase();
            machine.IsInUse = false;
        }
        else if (machine.IsInUse && own is null && machine.Config.Join.Count > 0)
        {
            machine.Config = Joining(machine);
        }
    }

    private TakeIn Offer(Machine machine)
    {
        if (!machine.IsInUse)
            Start(machine, _founding with { Ring = [] });
        return new TakeIn(machine.Address);
    }

    private NodeConfig Joining(Machine machine) => _founding with
    {
        Ring = [],
        Join =
        [
            .. cluster.InUse.Where(other => other != machine && _rings.Of(other) is not null)
                .Select(other => other.Address),
        ],
    };

    private void Send(RingChange command, int pick) =>
        Pick(cluster.Members.Where(machine => !machine.Hardware.Process.IsStopped), pick)?.Change(command);

    private bool IsWanted(Machine machine) => _rings.Merged.Find(machine.Address)?.IsWanted == true;

    /// <summary>No member calls a node whose join was cancelled, and all that this one would call are gone.</summary>
    private bool IsOrphaned(RingState own) => own.Members.All(
        member => _rings.Merged.Find(member.Address) is null && !cluster.MachineAt(member.Address).IsUp);

    private bool IsUnknown(Machine machine) =>
        cluster.InUse.All(other => other == machine || _rings.Of(other)?.Find(machine.Address) is null);

    private static void Start(Machine machine, NodeConfig config)
    {
        (machine.Config, machine.IsInUse) = (config, true);
        machine.StartUnlessRunning();
    }

    private static Machine? Pick(IEnumerable<Machine> machines, int pick) =>
        machines.ToList() is { Count: > 0 } all ? all[pick % all.Count] : null;
}
