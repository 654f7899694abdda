using KvMessages.Replica;
using KvMessages.Wire;

namespace KvSimulation.Storage;

/// <summary>
/// What the medium of a disk holds: the newest of what is flushed and of all events that there are, whatever a recovery
/// makes of their numbers. Nothing of a run changes by that.
/// </summary>
internal static class DurableEntries
{
    /// <summary>One of each key.</summary>
    public static IReadOnlyCollection<Entry> Of(SimulatedDisk disk)
    {
        var journal = SimulatedStore.FileOf(disk).Durable;
        var newest = new Dictionary<Key, Entry>(SimulatedState.FileOf(disk).Durable.Content.Rows);
        foreach (var entry in SimulatedTable.FileOf(disk).Durable.Rows.Values.Concat(
            journal.PersistenceIds.SelectMany(id => EventsOf(journal, id))))
        {
            var winner = Entry.Merge(entry, newest.GetValueOrDefault(entry.Key))!;
            if (winner.IsPurge)
                newest.Remove(entry.Key);
            else
                newest[entry.Key] = winner;
        }

        return newest.Values;
    }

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
