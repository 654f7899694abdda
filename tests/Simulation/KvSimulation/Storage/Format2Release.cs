using Akka.Persistence;
using KvMessages.Replica;
using KvMessages.Wire;
using KvNode.Storage;

namespace KvSimulation.Storage;

/// <summary>
/// Makes a disk on which the release before has run: it had a journal for each partition, with an event for each entry.
/// Of every other partition the entries are flushed and their events trimmed; those of the rest were in memory only.
/// </summary>
internal static class Format2Release
{
    private static readonly KvSerializer Serializer = new(null!);

    public static void Store(SimulatedDisk disk, IEnumerable<Entry> entries)
    {
        var (journal, table) = (SimulatedStore.FileOf(disk), SimulatedTable.FileOf(disk));
        foreach (var ofPartition in entries.GroupBy(entry => entry.Key.Partition))
        {
            var events = ofPartition.OrderBy(entry => entry.Version).ToArray();
            journal.Write(state => Write(state, ofPartition.Key, events));
            if (ofPartition.Key % 2 != 0)
                continue;
            var mark = new FlushMark(ofPartition.Key, events.Length, events[^1].Version);
            table.Write(state => state.Mark([mark]));
            table.Write(state => state.Merge(events));
            journal.Write(state => Trim(state, mark));
        }

        journal.Sync();
        table.Sync();
    }

    private static void Write(PersistedState journal, int partition, Entry[] events)
    {
        for (var i = 0; i < events.Length; i++)
            journal.Add(new StoredEvent(NameOf(partition), i + 1, default, PayloadOf(events[i]), ""));
    }

    private static void Trim(PersistedState journal, FlushMark mark)
    {
        var name = NameOf(mark.Partition);
        journal.Save(new StoredSnapshot(
            new SnapshotMetadata(name, mark.SequenceNr, DateTime.UnixEpoch),
            PayloadOf(new FlushedUpTo(SimulatedTable.Name))));
        journal.DeleteEvents(name, mark.SequenceNr);
    }

    private static StoredPayload PayloadOf(object message) =>
        new(Serializer.ToBinary(message), Serializer.Manifest(message), KvSerializer.Id);

    private static string NameOf(int partition) => $"replica-{partition}";
}
