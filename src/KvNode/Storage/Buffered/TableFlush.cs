using KvNode.Storage.Tables;

namespace KvNode.Storage.Buffered;

/// <summary>
/// Writes a buffer to the table, one transaction per batch. Entries go in key order, so each page of the table's tree
/// is written once. Repeating a flush is safe.
/// </summary>
/// <param name="syncJournal">See <see cref="INodeStorage.SyncJournal"/>.</param>
internal sealed class TableFlush(
    IEntryTable table, FlushCheckpoints checkpoints, StorageSettings settings, Action syncJournal)
{
    public Action SyncJournal => syncJournal;

    /// <exception cref="EntryTableException">Any subset of the entries may have been written.</exception>
    public void Run(EntryBuffer buffer)
    {
        SyncJournal();
        var entries = buffer.Sorted();
        var raised = checkpoints.Raised(entries);
        using var writer = table.OpenWriter();
        writer.Mark(raised);
        // Publish before writing rows or dropping the buffer: a lookup that misses the buffer trusts the ceilings.
        checkpoints.Set(raised);
        foreach (var keys in buffer.Purged.Chunk(settings.FlushBatch))
            writer.Purge(keys);
        var batches = new EntryBatches(writer, settings);
        foreach (var entry in entries.Where(entry => !entry.IsPurge))
            batches.Add(entry);
        batches.End();

        // Mark again, because a table may treat the second call as the end of the flush.
        writer.Mark(raised);
        writer.Sync();
    }
}
