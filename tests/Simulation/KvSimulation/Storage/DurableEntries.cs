using KvMessages.Replica;
using KvMessages.Wire;
using KvNode.Storage;
using KvNode.Storage.Journals;

namespace KvSimulation.Storage;

/// <summary>
/// What the medium of a disk holds: the newest of what is flushed and of all events that there are, whatever a recovery
/// makes of their numbers. Nothing of a run changes by that.
/// </summary>
internal static class DurableEntries
{
    /// <summary>One of each key.</summary>
    /// <param name="withUnsynced">Whether the journal's events count as soon as they are written.</param>
    public static IReadOnlyCollection<Entry> Of(SimulatedDisk disk, bool withUnsynced = false)
    {
        var journal = withUnsynced ? SimulatedStore.FileOf(disk).State : SimulatedStore.FileOf(disk).Durable;
        var state = SimulatedState.FileOf(disk).Durable.Content;
        var newest = new Dictionary<Key, Entry>(state.Rows);
        var table = SimulatedTable.FileOf(disk).Durable;
        // A power failure may undo the trim of the migrated journals, which no start reads again.
        var journals = table.Marks.Values.Any(mark => mark.SequenceNr == FlushMark.TakenOver)
            ? journal.PersistenceIds.Where(id => id.StartsWith(JournalName.Prefix, StringComparison.Ordinal))
            : journal.PersistenceIds.Where(id => !IsOvertaken(journal, id, state.Mark));
        foreach (var entry in table.Rows.Values.Concat(journals.SelectMany(id => EventsOf(journal, id))))
        {
            var winner = Entry.Merge(entry, newest.GetValueOrDefault(entry.Key))!;
            if (winner.IsPurge)
                newest.Remove(entry.Key);
            else
                newest[entry.Key] = winner;
        }

        return newest.Values;
    }

    /// <summary>A journal that ends before the state, or was replaced, may have rows that were purged since.</summary>
    private static bool IsOvertaken(PersistedState journal, string id, JournalMark flushed) => id == flushed.Journal
        ? journal.Highest(id) < flushed.SequenceNr
        : JournalName.NumberOf(id, SimulatedState.Name) > 0;

    private static IEnumerable<Entry> EventsOf(PersistedState journal, string id) => journal
        .Events(id, 0, long.MaxValue, long.MaxValue)
        .Select(stored => KvSerializer.Read(stored.Payload.Bytes, stored.Payload.Manifest))
        .SelectMany(@event => @event switch
        {
            EntryGroup group => group.Entries.Where(entry => !entry.IsPromise),
            // Of the release before.
            Entry entry => [entry],
            _ => [],
        });
}
