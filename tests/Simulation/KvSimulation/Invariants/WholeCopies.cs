using KvHistory;
using KvNode.Repair.Watermarks;
using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Invariants;

/// <summary>
/// Checks on the disks that the copies which count as whole could form no quorum that misses an acknowledged write. A
/// client would notice only if it read that key through just those nodes, before a repair.
/// </summary>
internal sealed class WholeCopies(SimulationWorld world, Cluster cluster, MemberOptions members, History history)
{
    private HashRing? _ring;
    private int _wholeCopies;
    private long _since = world.Ticks;

    /// <summary>Gives up the writes so far, since the operator may lose them on purpose.</summary>
    public void Forget() => _since = world.Ticks;

    /// <summary>Reads the disks only if the ring has changed, or a refill has advanced, since the last call.</summary>
    public IReadOnlyList<string> Objections()
    {
        var ring = HashRing.Of(cluster.Rings.Merged, _ring);
        var disks = ring.Nodes.Where(node => IsOnItsFolder(ring, node)).ToDictionary(
            node => node, node => new Disk(cluster.MachineAt(node.Address), ring, node));
        var wholeCopies = disks.Values.Sum(disk => Enumerable.Range(0, Key.Partitions).Count(disk.IsWhole));
        if (ring.Copies is null || (ring.Version == _ring?.Version && wholeCopies == _wholeCopies))
            return [];
        _ring = ring;
        _wholeCopies = wholeCopies;
        cluster.Reached.Add("move: whole copies checked");
        return [.. NewestWrites().Select(write => ObjectionTo(write, ring, disks)).OfType<string>()];
    }

    private bool IsOnItsFolder(HashRing ring, RingMember node) => !ring.IsDead(node)
        && cluster.Rings.Of(cluster.MachineAt(node.Address))?.Find(node.Address) is { } own
        && own.Incarnation == ring.State!.Find(node.Address)?.Incarnation;

    private IEnumerable<Operation> NewestWrites() => history.Operations
        .Where(write => write is { IsAcknowledged: true, IsQuorum: true, Version: not null } && write.Start > _since)
        .Where(write => write is { Kind: OperationKind.Put } or { Kind: OperationKind.Delete, Condition: null })
        .GroupBy(write => write.Key, (_, writes) => writes.MaxBy(write => write.Version)!);

    /// <summary>During a catch-up, a request needs a quorum of both the present and the former owners.</summary>
    private string? ObjectionTo(Operation write, HashRing ring, Dictionary<RingMember, Disk> disks)
    {
        var (key, version) = (Key.Of(write.Key), new Version(write.Version!.Value));
        var quorums = new List<Machine>();
        foreach (var placement in new[] { ring, ring.Former }.OfType<HashRing>())
        {
            var from = members.DefaultShare > 0 ? placement.Copies!.Value : write.From;
            var owners = placement.Owners(key.Partition, from);
            var lacking = disks.Where(disk => owners.Contains(disk.Key) && disk.Value.CountsWithout(key, version))
                .Select(disk => disk.Value.Machine).ToList();
            if (lacking.Count < Quorum.Majority(owners.Count).Ack)
                return null;
            quorums.AddRange(lacking);
        }

        return $"{Machine.Names(quorums.Distinct())} count as whole and form a quorum, but lack {write}";
    }

    private sealed class Disk(Machine machine, HashRing ring, RingMember node)
    {
        private readonly WatermarkSheet _marks = StoredRings.MarksOf(machine, ring.State!);
        private Dictionary<Key, Entry>? _rows;

        public Machine Machine => machine;

        public bool IsWhole(int partition) => _marks.IsWhole(ring.LossOf(node), partition);

        /// <summary>Below the cutoff, a missing row may be a collected tombstone.</summary>
        public bool CountsWithout(Key key, Version version)
        {
            _rows ??= DurableEntries.Of(machine.Hardware.Disk).ToDictionary(entry => entry.Key);
            var reached = _rows.GetValueOrDefault(key)?.Version ?? _marks.Marks[key.Partition].Cutoff;
            return IsWhole(key.Partition) && reached < version;
        }
    }
}
