using Akka.Actor;
using KvHistory.Promises;
using KvNode.Repair.Rounds;
using KvSimulation.Routines;

namespace KvSimulation.Running;

/// <summary>Checks what a ring has to achieve by itself once the faults are over, while nobody reads a key.</summary>
internal sealed class SelfHealing(SimulationWorld world, Cluster cluster, DiskInspector disks, Playbook playbook)
{
    /// <summary>Remoting may not redial for as long as a clock was set back, unless the peer dials first.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(5);

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(500);

    private HashRing? _ring;

    public required bool CollectsTombstones { get; init; }

    /// <summary>In the ring that the moves have ended with.</summary>
    public IReadOnlyList<int> OwnersOf(string key) => cluster.ReplicasOf(key, playbook.Copies.Wanted, _ring);

    /// <exception cref="SimulationException">The ring has not healed; the message says what is left.</exception>
    public void AwaitMoves()
    {
        Await(Unfinished);
        _ring = cluster.Members.First().Node!.Replication.Ring;
    }

    /// <inheritdoc cref="AwaitMoves"/>
    public void AwaitCopies()
    {
        Await(Leftovers);
        // A value that expires meanwhile becomes a tombstone on one replica first, which is a real difference.
        var expiring = Snapshots().SelectMany(held => held.Entries.Values).Count(entry => entry.ExpiresAt is not null);
        var outcome = Repair();
        expiring -= Snapshots().SelectMany(held => held.Entries.Values).Count(entry => entry.ExpiresAt is not null);
        if (outcome.Copied > expiring || (outcome.Fault is not null && expiring == 0))
            throw new SimulationException($"a further repair of equal replicas ends with {outcome}");
    }

    private void Await(Func<IEnumerable<string>> complaints)
    {
        for (var end = world.Now + Patience; complaints().Any(); world.RunFor(LookInterval))
        {
            if (world.Now > end)
                throw new SimulationException($"after {Patience} of calm, {string.Join("; ", complaints().Take(5))}");
        }
    }

    private IEnumerable<string> Unfinished()
    {
        var ring = cluster.Rings.Merged;
        if (playbook.Runner.WaitsFor is { } unfinished)
            yield return unfinished;
        if (ring.Header.Copies?.Current != playbook.Copies.Wanted)
            yield return $"the ring does not keep {RingCopies.TextOf(playbook.Copies.Wanted)} copies: {ring}";
        if (RingMove.NextLayout(ring) is not null || !RingMove.Former(ring).IsEmpty)
            yield return $"the move has not ended: {ring}";
        if (playbook.Zones?.ArePending == true)
            yield return $"the zones are not applied, or a joiner waits: {ring}";
        foreach (var gone in ring.Present.Where(node => !cluster.MachineAt(node.Address).IsInUse))
            yield return $"{gone.Address} is gone, and still in the ring: {ring}";
        foreach (var machine in cluster.InUse.Where(one => !one.Config.IsAlone || cluster.Rings.Of(one) is not null))
        {
            if (machine.Node?.Replication.Ring.Version != ring.Version)
                yield return $"n{machine.Number} is down, or has another ring: {cluster.Rings.Of(machine)}";
            else if (ring.Find(machine.Address) is { First: 0 })
                yield return $"n{machine.Number} has not entered its folder in the ring";
            else if (!cluster.Rings.IsWhole(machine))
                yield return $"n{machine.Number} is not refilled";
            else if (ring.Members.Any(member => member.Address == machine.Address) && !machine.Node.Status.IsReady)
                yield return $"n{machine.Number} is not ready: {machine.Node.Status.Reason}";
            else if (!machine.HasNoHints)
                yield return $"n{machine.Number} still keeps hints";
        }
    }

    private IEnumerable<string> Leftovers()
    {
        var held = Snapshots();
        var tombstones = held.SelectMany(snapshot => snapshot.Entries
            .Where(entry => CollectsTombstones && entry.Value.Value is null)
            .Select(entry => $"{entry.Key}: n{snapshot.Node} still has its {entry.Value}"));
        return [.. Convergence.Objections(held, OwnersOf), .. Copies.Objections(held, OwnersOf), .. tombstones];
    }

    private List<ReplicaSnapshot> Snapshots() => [.. cluster.InUse.Select(disks.SnapshotOf)];

    private RepairOutcome Repair()
    {
        var machine = cluster.Members.First();
        var repairer = machine.Node!.System.ActorSelection($"/user/{Repairer.Name}");
        return machine.Hardware.Process.Run(
            () => repairer.Ask<RepairOutcome>(new Repairer.Now(), Timeout.InfiniteTimeSpan), Patience);
    }
}
