using KvSimulation.Faults;
using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Routines;

/// <summary>
/// Puts a member's disk back to an earlier snapshot; where the table stands for PostgreSQL, sometimes only the
/// database, also under the running node. Any node may be the first that the member hears, so all of them must be able
/// to know.
/// </summary>
internal sealed class Rollbacks(SimulationWorld world, Cluster cluster, Fleet fleet, DataLosses losses)
{
    private const int MostSnapshots = 60;

    private readonly List<Snapshot> _snapshots = [];
    private readonly HeardProgress _heard = new(world, cluster);

    public void TakeSnapshots()
    {
        foreach (var machine in cluster.Members)
        {
            if (cluster.Rings.Of(machine) is not { Identity: not 0 } ring || DataLosses.HasOneCopy(ring)
                || ring.Find(machine.Address) is not { } node)
                continue;
            var journal = SimulatedStore.FileOf(machine.Hardware.Disk).Durable;
            var lastEvent = journal.PersistenceIds.Select(journal.Highest).DefaultIfEmpty().Max();
            _snapshots.Add(new Snapshot(machine, machine.Hardware.Disk.Image(), node, lastEvent));
        }

        _snapshots.RemoveRange(0, Math.Max(0, _snapshots.Count - MostSnapshots));
    }

    public void ForgetSnapshots() => _snapshots.Clear();

    public IEnumerable<string>? Begin(MemberChange change)
    {
        var machines = fleet.AllKnowTheRing ? losses.Candidates().Intersect(fleet.Settled).ToList() : [];
        machines.RemoveAll(machine => !change.MayHit(machine.Number));
        var snapshots = _snapshots.Where(one => machines.Contains(one.Machine) && IsKnownAsOld(one));
        return Fleet.Pick(snapshots, change.Whom) is { } snapshot
            ? Run(snapshot, cluster.HasBufferedTables ? (Extent)(change.Through % 3) : Extent.Disk)
            : null;
    }

    private IEnumerable<string> Run(Snapshot snapshot, Extent extent)
    {
        var machine = snapshot.Machine;
        var incarnation = IncarnationOf(machine);
        fleet.Note($"n{machine.Number} is rolled back to event {snapshot.LastEvent}");
        if (extent == Extent.Disk || incarnation != snapshot.Node.Incarnation)
        {
            Restart(machine, snapshot.Image);
        }
        else if (extent == Extent.Failover && machine.Hardware.Attached<SimulatedDatabase>() is { CanFailOver: true })
        {
            FailOver(machine, snapshot.Image);
        }
        else
        {
            var folder = machine.Hardware.Disk.Image().Files.ExceptBy(SimulatedDatabase.Files, file => file.Key);
            var database = snapshot.Image.Files.IntersectBy(SimulatedDatabase.Files, file => file.Key);
            cluster.Reached.Add("database rolled back");
            Restart(machine, new DiskImage(folder.Concat(database).ToDictionary()));
        }

        while (IncarnationOf(machine) == incarnation && !fleet.IsRightlyRefused(machine))
            yield return $"n{machine.Number} has not noticed that it was rolled back";
        cluster.Strays.Remove(machine);
        cluster.Reached.Add("rollback noticed");
        // The operator's next look empties a node that is refused.
        while (fleet.IsRightlyRefused(machine) || cluster.Rings.Of(machine) is null)
            yield return $"n{machine.Number} has not joined anew";
    }

    /// <summary>The node has to end by itself, and must keep all guarantees until then.</summary>
    private void FailOver(Machine machine, DiskImage standby)
    {
        var hardware = machine.Hardware;
        hardware.Attached<SimulatedDatabase>()!.FailOver(standby);
        cluster.Reached.Add("failover: events lost");
        hardware.Process.Died += () =>
            hardware.World.After(TimeSpan.Zero, () => Restart(machine, hardware.Disk.Image()));
    }

    private void Restart(Machine machine, DiskImage image)
    {
        fleet.Empty(machine);
        cluster.Strays.Add(machine);
        machine.Mount(image);
    }

    private long? IncarnationOf(Machine machine) => cluster.Rings.Merged.Find(machine.Address)?.Incarnation;

    /// <summary>Whether every other node must know that the member has had a later folder, or event.</summary>
    private bool IsKnownAsOld(Snapshot snapshot) => cluster.InUse.Where(other => other != snapshot.Machine).All(other =>
    {
        var (address, incarnation) = (snapshot.Node.Address, snapshot.Node.Incarnation);
        if (incarnation != IncarnationOf(snapshot.Machine))
            return cluster.Rings.Of(other)?.Find(address)?.Incarnation == IncarnationOf(snapshot.Machine);
        return _heard.IsPast(other, snapshot.Node, snapshot.LastEvent);
    });

    private enum Extent
    {
        Database,
        Disk,

        /// <summary>The database, while its node runs.</summary>
        Failover,
    }

    /// <param name="Node">The member's record in its ring at that time.</param>
    private sealed record Snapshot(Machine Machine, DiskImage Image, RingNode Node, long LastEvent);
}
