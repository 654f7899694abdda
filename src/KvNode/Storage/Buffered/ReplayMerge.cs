namespace KvNode.Storage.Buffered;

/// <summary>
/// Merges the entries that a start has replayed with their rows, as a flush would. A row is the newer one if the
/// journal has lost an event that was flushed from memory.
/// </summary>
internal sealed class ReplayMerge(IEntryTable table, FlushCheckpoints checkpoints, EntryBuffer replayed) : IDisposable
{
    /// <summary>
    /// The most rows in one lookup. Each may be a large value, however small its entry is, as after a sweep.
    /// </summary>
    private const int BatchSize = 16;

    private IEntryReader? _reader;

    /// <summary>The newest entry of each replayed key, which may be a purge.</summary>
    /// <exception cref="EntryTableException">The table cannot be read.</exception>
    public IEnumerable<Entry[]> Batches() => replayed.Sorted().Chunk(BatchSize).Select(Merge);

    public void Dispose() => _reader?.Dispose();

    private Entry[] Merge(Entry[] entries)
    {
        var rows = Read([.. entries.Where(MayLoseToRow).Select(entry => entry.Key)]).ToDictionary(row => row.Key);
        return Array.ConvertAll(entries, entry => Entry.Merge(entry, rows.GetValueOrDefault(entry.Key))!);
    }

    /// <summary>
    /// A purge voids the row, whatever its version. Writes since the last flush are mostly above the ceiling, so an
    /// ordinary start reads few rows.
    /// </summary>
    private bool MayLoseToRow(Entry entry) =>
        !replayed.WasPurged(entry.Key) && entry.Version <= checkpoints.CeilingOf(entry.Key.Partition);

    private IEnumerable<Entry> Read(Key[] keys)
    {
        if (keys.Length == 0)
            return [];
        try
        {
            var rows = new Entry?[keys.Length];
            (_reader ??= table.OpenReader()).Find(keys, rows);
            return rows.OfType<Entry>();
        }
        catch (Exception e) when (e is EntryDamagedException or TableDamagedException)
        {
            // The replayed entry hides a damaged row, and the next flush overwrites it.
            return keys.Length == 1 ? [] : keys.SelectMany(key => Read([key]));
        }
        catch (Exception e) when (e is not EntryTableException)
        {
            // A custom table may throw anything.
            throw new EntryTableException($"{table.Place}: {e.Message}", e);
        }
    }
}
