using KvHistory;
using KvSimulation.Plans;
using Fault = KvSimulation.Plans.Fault;

namespace KvSimulation.Faults;

/// <summary>
/// Turns an <see cref="Ambush"/> into ordinary faults when a node passes its step. So the history and the checkers
/// know them like any others.
/// </summary>
internal sealed class Ambushes(SimulationWorld world, Cluster cluster, History history)
{
    public void Begin(Ambush ambush, Action<Fault> inject)
    {
        var skips = ambush.Skips;
        cluster.Cues.Await(ambush.Step, ambush.Patience, cue =>
        {
            var passer = cluster.MachineAt(cue.Node.Name).Number;
            if ((ambush.Passer ?? passer) != passer || skips-- > 0)
                return false;
            history.Add(new Event(world.Ticks, $"n{passer} passes '{ambush.Step}'"));
            cluster.Reached.Add($"ambush: {ambush.Step}");
            Strike(ambush, cue, passer, inject);
            return true;
        });
    }

    private void Strike(Ambush ambush, Cue cue, int passer, Action<Fault> inject)
    {
        var victims = CandidatesFor(ambush, passer, cue).Distinct().Take(ambush.Count).ToList();
        var machines = cluster.Machines.Select(machine => machine.Number);
        List<Fault> faults = ambush.Victims == Victims.AsPlanned
            ? [ambush.Effect]
            : [.. victims.SelectMany(victim => ambush.On(victim, [.. machines.Except([victim])]))];
        var isAtOnce = ambush.Delay == TimeSpan.Zero;
        // A process cannot die within its own turn, so it is paused until that turn has ended.
        if (isAtOnce && ambush.Effect is Crash or PowerLoss && victims.Contains(passer))
            cue.Node.Pause();
        // The message that is being sent must meet its link's trouble.
        if (isAtOnce && ambush.Effect is BadLink && cue.Peer is not null)
            faults.ForEach(inject);
        else
            world.After(ambush.Delay, () => faults.ForEach(inject));
    }

    private IEnumerable<int> CandidatesFor(Ambush ambush, int passer, Cue cue)
    {
        var all = Rotated([.. cluster.InUse.Select(machine => machine.Number)], ambush.Pick);
        return ambush.Victims switch
        {
            Victims.AsPlanned => [],
            Victims.Passer => [passer],
            Victims.Others when cue.Peer is { } peer =>
                all.Except([passer]).Prepend(cluster.MachineAt(peer.Name).Number),
            Victims.Others => all.Except([passer]),
            Victims.All => all,
            _ => OwnersFor(ambush),
        };
    }

    /// <summary>The partition is one that moves, and if possible that of a busy key.</summary>
    private IEnumerable<int> OwnersFor(Ambush ambush)
    {
        var ring = HashRing.Of(cluster.Rings.Merged);
        var (before, after) = ring.Former is { } former ? (former, ring) : (ring, ring.Next ?? ring);
        var (own, other) = ambush.Victims == Victims.FormerOwners ? (before, after) : (after, before);
        var busy = Key.Of("hot0").Partition;
        var moved = Rotated([.. Enumerable.Range(0, Key.Partitions)], ambush.Pick).Prepend(busy)
            .FirstOrDefault(partition => OwnersIn(own, partition).Except(OwnersIn(other, partition)).Any(), busy);
        return Rotated(OwnersIn(own, moved), ambush.Pick).OrderBy(OwnersIn(other, moved).Contains);
    }

    private List<int> OwnersIn(HashRing placement, int partition) =>
    [
        .. placement.Owners(partition, placement.Copies ?? RingCopies.Usual).AsSpan().ToArray()
            .Select(owner => cluster.MachineAt(owner.Address).Number),
    ];

    private static List<int> Rotated(List<int> numbers, int by) =>
        [.. numbers.Select((_, index) => numbers[(index + by) % numbers.Count])];
}
