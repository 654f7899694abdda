using KvHistory;
using KvHistory.Promises;
using KvMessages.Replica;
using KvMessages.Wire;
using KvNode.Storage.Journals;
using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Faults;

/// <summary>
/// With <c>async</c> durability, a loss of power takes all that is not synced. This class records which entries each
/// loss has taken from a journal, and since when the node had them, so that the judges excuse nothing else.
/// </summary>
internal sealed class JournalTails(SimulationWorld world, Tally reached)
{
    private readonly List<(Entry Entry, long CommittedAt, long LostAt)> _dropped = [];

    /// <summary>
    /// From when transactions may be torn, in ticks; <see cref="long.MaxValue"/> = never. A lost intent or slot
    /// affects the other keys of its transaction too.
    /// </summary>
    public long TornFrom => _dropped
        .Where(one => one.Entry.Key.IsHidden || TransactionKeys.Contains(KeyNames.Of(one.Entry.Key)))
        .Min(one => (long?)one.CommittedAt) ?? long.MaxValue;

    public void Follow(Machine machine)
    {
        var disk = machine.Hardware.Disk;
        var committedAt = new Dictionary<StoredEvent, long>(ReferenceEqualityComparer.Instance);
        machine.PowerLossTakes = UnsyncedLoss.All;
        disk.Journal.GroupEnded += () =>
        {
            foreach (var stored in UnsyncedOn(disk))
                committedAt.TryAdd(stored, world.Ticks);
        };
        machine.LosingPower += () => Record(disk, committedAt);
    }

    /// <param name="operations">All of the run, with each key's share of the transactions.</param>
    public UnsyncedWrites ExcusesFor(IReadOnlyList<Operation> operations)
    {
        var withBallots = operations.Where(one => one.NeedsBallot).Select(one => one.Key).ToHashSet();
        var tornFrom = TornFrom;
        var torn = operations.Select(one => one.Key).Distinct()
            .Where(key => tornFrom < long.MaxValue && TransactionKeys.Contains(key))
            .Select(key => new DroppedEntry(key, tornFrom, tornFrom, BreaksConditions: true));
        var dropped =
            from one in _dropped
            let key = KeyNames.Of(one.Entry.Key)
            let isOfBallot = one.Entry.IsPromise || one.Entry.Tag != one.Entry.Version || withBallots.Contains(key)
            select new DroppedEntry(key, one.CommittedAt, one.LostAt, isOfBallot);
        var excuses = new UnsyncedWrites(dropped.Concat(torn));
        var writes = operations.Where(one => one is { IsWrite: true, IsAcknowledged: true }).ToList();
        reached.Add("async: acknowledged write excused", excuses.Excuse(writes).Count(one => !one.IsAcknowledged));
        return excuses;
    }

    /// <summary>Whether a loss of power now leaves the journal shorter than the state.</summary>
    public static bool IsBehindState(Machine machine)
    {
        var disk = machine.Hardware.Disk;
        var mark = FlushedOn(disk).Mark;
        return mark.SequenceNr > SimulatedStore.FileOf(disk).Durable.Highest(mark.Journal);
    }

    /// <summary>How often the machine's node has begun a new journal for the state that it had.</summary>
    public static int Replacements(Machine machine) =>
        (int)Math.Max(0, JournalName.NumberOf(FlushedOn(machine.Hardware.Disk).Mark.Journal, SimulatedState.Name) - 1);

    /// <summary>A lost purge excuses nothing, since no client has asked for it.</summary>
    private void Record(SimulatedDisk disk, Dictionary<StoredEvent, long> committedAt)
    {
        var state = FlushedOn(disk);
        var lost = (
            from stored in UnsyncedOn(disk)
            from entry in EntriesOf(stored)
            where !MakesUpFor(state, stored, entry)
            select (Entry: entry, committedAt[stored], world.Ticks)).ToList();
        _dropped.AddRange(lost.Where(one => !one.Entry.IsPurge));
        reached.Add("async: power loss");
        reached.Add("async: unsynced entry lost", lost.Count);
    }

    /// <summary>Whether the flushed state has the entry, or has closed the promise.</summary>
    private static bool MakesUpFor(StateContent state, StoredEvent stored, Entry entry) => entry.IsPromise
        ? state.Rows.GetValueOrDefault(entry.Key)?.Version >= entry.Version
        : stored.PersistenceId == state.Mark.Journal && stored.SequenceNr <= state.Mark.SequenceNr;

    private static StateContent FlushedOn(SimulatedDisk disk) => SimulatedState.FileOf(disk).Durable.Content;

    private static IEnumerable<StoredEvent> UnsyncedOn(SimulatedDisk disk)
    {
        var file = SimulatedStore.FileOf(disk);
        return file.State.PersistenceIds
            .SelectMany(id => file.State.Events(id, file.Durable.Highest(id) + 1, long.MaxValue, long.MaxValue));
    }

    private static IEnumerable<Entry> EntriesOf(StoredEvent stored) =>
        ((EntryGroup)KvSerializer.Read(stored.Payload.Bytes, stored.Payload.Manifest)).Entries;
}
