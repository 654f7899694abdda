namespace KvNode.Storage.Tables;

/// <summary>Writes entries to a table in transactions of the configured flush batch size.</summary>
internal sealed class EntryBatches(IEntryWriter writer, StorageSettings settings)
{
    private readonly List<Entry> _batch = [];
    private long _bytes;

    /// <param name="entry">Its key must not have been added since the last <see cref="End"/>.</param>
    public void Add(Entry entry)
    {
        _batch.Add(entry);
        _bytes += entry.Key.Utf8.Length + entry.Value.Length;
        if (_batch.Count >= settings.FlushBatch || _bytes >= settings.FlushBatchSize)
            End();
    }

    /// <summary>Writes the remaining entries.</summary>
    public void End()
    {
        if (_batch.Count > 0)
            writer.Merge(_batch);
        _batch.Clear();
        _bytes = 0;
    }
}
