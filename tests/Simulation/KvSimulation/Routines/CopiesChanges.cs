using KvNode.Membership;
using KvSimulation.Faults;
using KvSimulation.Plans;

namespace KvSimulation.Routines;

/// <summary>Changes the number of copies on purpose, and the setting of a single member by mistake.</summary>
internal sealed class CopiesChanges(Cluster cluster, Fleet fleet, MemberOptions options)
{
    private static readonly int[] Mistakes = [1, 2, 3, RingCopies.All];

    private bool _mayBeCancelled;

    /// <summary>The number that the ring must end with.</summary>
    public int Wanted { get; private set; } = options.DefaultFrom ?? RingCopies.All;

    private int Configured => fleet.Founding.DefaultFrom ?? options.DefaultFrom ?? RingCopies.All;

    /// <summary>
    /// Quorums that give <c>from</c> need that many copies, and meet default ones only while the number is the same.
    /// </summary>
    private int[] Choices => options.DefaultShare switch
    {
        1 => [2, 3, RingCopies.All],
        0 => [options.From, options.From + 1, RingCopies.All],
        _ => [],
    };

    private RingCopies? Held => cluster.Rings.Merged.Header.Copies;

    /// <summary>The operator has cancelled a move, which may have been that of the copies.</summary>
    public void NoteCancel() => _mayBeCancelled = true;

    public IEnumerable<string>? BeginCommand(MemberChange change) =>
        Choose(Choices.Except([Wanted]), change) is { } copies ? Command(copies, change.Whom) : null;

    public IEnumerable<string>? BeginSetting(MemberChange change, TimeSpan length) =>
        Choose(Choices.Except([Wanted, Configured]), change) is { } copies ? Set(copies, length / 8) : null;

    /// <summary>Another member stays: the setting of the only one would rightly count.</summary>
    public IEnumerable<string>? BeginMistake(MemberChange change, TimeSpan length) =>
        fleet.Settled.Count() > 1 && Choose(Mistakes.Except([Wanted, Configured]), change) is { } copies
            ? Misconfigure(Fleet.Pick(fleet.Settled, change.Whom)!, copies, length)
            : null;

    private int? Choose(IEnumerable<int> choices, MemberChange change) =>
        fleet.AllKnowTheRing ? Fleet.Pick(choices.Cast<int?>(), change.Through) : null;

    private IEnumerable<string> Command(int copies, int pick)
    {
        fleet.Note($"pbm kv copies {RingCopies.TextOf(copies)}");
        Wanted = copies;
        return Await(mayCommand: () => true, pick);
    }

    private IEnumerable<string> Set(int copies, TimeSpan downFor)
    {
        fleet.Note($"all nodes restart with default-from = {RingCopies.TextOf(copies)}");
        (Wanted, _mayBeCancelled) = (copies, false);
        fleet.Founding = fleet.Founding with { DefaultFrom = copies };
        foreach (var machine in cluster.Machines)
            machine.Config = machine.Config with { DefaultFrom = copies };
        foreach (var machine in cluster.Machines)
        {
            while (machine.IsInUse && machine.StartedWith?.DefaultFrom != copies)
            {
                machine.Stop(downFor);
                yield return $"n{machine.Number} has not restarted";
            }
        }

        foreach (var wait in Await(mayCommand: () => _mayBeCancelled && Held?.Configured == copies, pick: 0))
            yield return wait;
    }

    private IEnumerable<string> Await(Func<bool> mayCommand, int pick)
    {
        while (Held is not { IsSwitched: false } held
            || (held.Current, held.Wanted, held.Configured) != (Wanted, Wanted, Configured))
        {
            if (Held?.Wanted != Wanted && mayCommand())
                fleet.Send(new SetCopies(Wanted), pick++);
            yield return $"the ring does not keep {RingCopies.TextOf(Wanted)} copies: {Held}";
        }

        cluster.Reached.Add("copies changed");
    }

    private IEnumerable<string> Misconfigure(Machine machine, int copies, TimeSpan length)
    {
        fleet.Note($"n{machine.Number} restarts with default-from = {RingCopies.TextOf(copies)}");
        machine.Config = machine.Config with { DefaultFrom = copies };
        machine.Kill(TimeSpan.Zero);
        foreach (var wait in fleet.Wait(length))
            yield return wait;
        machine.Config = machine.Config with { DefaultFrom = fleet.Founding.DefaultFrom };
        machine.Kill(TimeSpan.Zero);
    }
}
