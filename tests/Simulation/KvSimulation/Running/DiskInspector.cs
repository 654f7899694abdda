using KvHistory.Promises;
using KvSimulation.Storage;

namespace KvSimulation.Running;

/// <summary>
/// Looks at what the nodes' disks hold durably, now and then and whenever a process starts: that is what the end of the
/// one before has left.
/// </summary>
internal sealed class DiskInspector
{
    private static readonly TimeSpan LongestPause = TimeSpan.FromSeconds(6);

    private readonly SimulationWorld _world;
    private readonly Cluster _cluster;
    private readonly SimulationRandom _moments;
    private readonly List<ReplicaSnapshot> _snapshots = [];

    public DiskInspector(SimulationWorld world, Cluster cluster)
    {
        _world = world;
        _cluster = cluster;
        _moments = world.Random("looks at disks");
        foreach (var machine in cluster.Machines)
            machine.Starting += () => Poll(machine);
    }

    public IReadOnlyList<ReplicaSnapshot> Snapshots => _snapshots;

    /// <summary>Looks at moments that are drawn, as long as the load lasts.</summary>
    public void Begin(TimeSpan length)
    {
        for (var at = NextPause(); at < length; at += NextPause())
            _world.After(at, PollAll);
    }

    public void Forget() => _snapshots.Clear();

    public void PollAll()
    {
        foreach (var machine in _cluster.Machines)
            Poll(machine);
    }

    /// <inheritdoc cref="Cluster.CommittedOn"/>
    public ReplicaSnapshot SnapshotOf(Machine machine) => SnapshotWith(machine, _cluster.CommittedOn(machine));

    /// <summary>Counts the keys that had a tombstone, and are on no disk now.</summary>
    public int DroppedTombstones() => _snapshots.SelectMany(snapshot => snapshot.Entries)
        .Where(entry => entry.Value.Value is null).Select(entry => entry.Key)
        .Except(_cluster.Machines.SelectMany(machine => SnapshotOf(machine).Entries.Keys)).Count();

    /// <summary>Counts what has happened to the disks since they were new.</summary>
    public void Count(Tally reached)
    {
        foreach (var disk in _cluster.Machines.Select(machine => machine.Hardware.Disk))
        {
            var journal = SimulatedStore.FileOf(disk).Durable;
            reached.Add("flush", SimulatedState.FileOf(disk).Durable.Flushes);
            reached.Add("journal", journal.PersistenceIds.Count);
            reached.Add("trimmed event", journal.PersistenceIds.Sum(id => (int)(FirstOf(journal, id) - 1)));
        }
    }

    private static long FirstOf(PersistedState journal, string id) =>
        journal.Events(id, 0, long.MaxValue, max: 1) is [var first] ? first.SequenceNr : journal.Highest(id) + 1;

    private TimeSpan NextPause() => _moments.Between(TimeSpan.Zero, LongestPause);

    private void Poll(Machine machine) =>
        _snapshots.Add(SnapshotWith(machine, DurableEntries.Of(machine.Hardware.Disk)));

    private ReplicaSnapshot SnapshotWith(Machine machine, IEnumerable<Entry> entries) =>
        new(machine.Number, _world.Ticks, entries.ToDictionary(entry => KeyNames.Of(entry.Key), HeldEntry.Of));
}
