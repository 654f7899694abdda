using KvMessages.Replica;
using KvMessages.Wire;
using KvNode.Storage.Journals;
using KvSimulation.Storage;

namespace KvSimulation.Faults;

/// <summary>
/// Decides what a loss of power takes from a journal with <c>async</c> durability. The store promises nothing about a
/// write or a promise that it loses that way. So the unsynced tail is at risk only while the flushed state makes up for
/// it, and then all guarantees must hold.
/// </summary>
internal static class JournalTails
{
    /// <summary>From now on, the operating system has always just written a tail that is still needed.</summary>
    public static void Guard(Cluster cluster)
    {
        foreach (var machine in cluster.Machines)
            machine.LosingPower += () => SaveIfNeeded(machine.Hardware.Disk);
    }

    /// <summary>Whether a loss of power now may leave the journal shorter than the state.</summary>
    public static bool IsBehindState(Machine machine)
    {
        var disk = machine.Hardware.Disk;
        var mark = FlushedOn(disk).Mark;
        return mark.SequenceNr > SimulatedStore.FileOf(disk).Durable.Highest(mark.Journal) && IsExpendable(disk);
    }

    /// <summary>How often the machine's node has begun a new journal for the state that it had.</summary>
    public static int Replacements(Machine machine) =>
        (int)Math.Max(0, JournalName.NumberOf(FlushedOn(machine.Hardware.Disk).Mark.Journal, SimulatedState.Name) - 1);

    private static StateContent FlushedOn(SimulatedDisk disk) => SimulatedState.FileOf(disk).Durable.Content;

    private static void SaveIfNeeded(SimulatedDisk disk)
    {
        if (!IsExpendable(disk))
            SimulatedStore.FileOf(disk).Sync();
    }

    /// <summary>
    /// The flushed state has every entry, and has closed every promise: a new journal does not repeat even a synced
    /// one. A buffered table has no such state, and syncs the journal before each flush.
    /// </summary>
    private static bool IsExpendable(SimulatedDisk disk)
    {
        var state = FlushedOn(disk);
        var events = SimulatedStore.FileOf(disk).State.Events(state.Mark.Journal, 0, long.MaxValue, long.MaxValue);
        return state.Mark.Journal.Length > 0 && events.All(stored => EntriesOf(stored).All(entry => entry.IsPromise
            ? state.Rows.GetValueOrDefault(entry.Key)?.Version >= entry.Version
            : stored.SequenceNr <= state.Mark.SequenceNr));
    }

    private static IEnumerable<Entry> EntriesOf(StoredEvent stored) =>
        ((EntryGroup)KvSerializer.Read(stored.Payload.Bytes, stored.Payload.Manifest)).Entries;
}
