namespace KvNode.Storage;

/// <summary>
/// An entry table that is about as fast as memory. It receives each group of entries as soon as the journal commits it,
/// and tracks its position in the journal. Any thread may read or write it. A plain <see cref="IEntryTable"/> gets a
/// write buffer in front of it instead.
/// </summary>
public interface IDirectTable : IEntryTable
{
    /// <summary>The table's journal, and the last event applied from it.</summary>
    JournalMark Mark { get; }

    /// <summary>An upper bound on the versions of all entries ever stored.</summary>
    Version Highest { get; }

    /// <summary>Bytes in memory that are not durable yet. Read from any thread.</summary>
    long Unflushed => 0;

    /// <summary>
    /// Returns the key's newest entry, which may be a tombstone or expired; null if the key was never written.
    /// </summary>
    /// <exception cref="EntryTableException">The read failed; the key may or may not exist.</exception>
    Entry? Find(Key key);

    /// <summary>
    /// Like <see cref="Find"/>, but never waits for a disk, and never fails. Only choices that affect no result may
    /// rest on it.
    /// </summary>
    /// <returns>False if the table's memory does not tell.</returns>
    bool TryPeek(Key key, out Entry? entry)
    {
        entry = null;
        return false;
    }

    /// <summary>
    /// Applies a committed event, atomically with respect to <see cref="Find"/> and to crashes. Called by one thread at
    /// a time, in event order.
    /// </summary>
    /// <param name="entries">Each supersedes the stored entry of its key. One that <see cref="Entry.IsPurge"/>
    /// removes the row.</param>
    /// <param name="sequenceNr">The event's number.</param>
    /// <exception cref="EntryTableException">The event was not applied.</exception>
    void Apply(IReadOnlyList<Entry> entries, long sequenceNr);

    /// <summary>Makes everything applied so far durable.</summary>
    /// <returns>The sequence number of the last event known to be durable.</returns>
    /// <exception cref="EntryTableException">Only earlier flushes are known to be durable.</exception>
    long Flush();

    /// <summary>
    /// Switches the table to a new journal, which has a unique name and starts at event 1. The switch is durable on
    /// return.
    /// </summary>
    /// <exception cref="EntryTableException">The table still belongs to the old journal.</exception>
    void BeginJournal();
}
