using KvMessages;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Writes entries that bypass the journal, such as those of another data folder, to a <see cref="RocksTable"/>.
/// </summary>
internal sealed class RocksWriter(RocksTable table) : IEntryWriter
{
    /// <summary>Does nothing: this table tracks its journal position, and needs no checkpoints.</summary>
    public void Mark(IReadOnlyList<FlushMark> checkpoints)
    {
    }

    public void Merge(IReadOnlyList<Entry> entries) => table.Merge(entries);

    public void Sync() => table.Flush();

    public void Dispose()
    {
        // The writer owns no resources.
    }
}
