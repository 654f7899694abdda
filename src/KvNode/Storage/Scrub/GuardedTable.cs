using KvNode.Storage.Trees;

namespace KvNode.Storage.Scrub;

/// <summary>
/// Wraps an entry table so that a lookup that finds nothing in a known damaged range fails, because the row may exist.
/// </summary>
internal sealed class GuardedTable(IEntryTable table, KnownDamage damage) : IEntryTable
{
    /// <summary>The wrapped table, whose scans continue past damaged rows.</summary>
    public IEntryTable Unguarded => table;

    public string Id => table.Id;

    public string Place => table.Place;

    public IReadOnlyList<FlushMark> Marks => table.Marks;

    public TableSize Size => table.Size;

    public bool CanPurge => table.CanPurge;

    public bool KeepsTags => table.KeepsTags;

    public bool KeepsIntents => table.KeepsIntents;

    public IEntryReader OpenReader() => new GuardedReader(table.OpenReader(), damage, Place);

    public IEntryReader OpenMainReader() => new GuardedReader(table.OpenMainReader(), damage, Place);

    public IEntryReader OpenScanner() => new GuardedReader(table.OpenScanner(), damage, Place);

    public IEntryWriter OpenWriter() => table.OpenWriter();

    public void ForgetLost() => table.ForgetLost();

    public void Reclaim(CancellationToken stop) => table.Reclaim(stop);

    public IDigestStore OpenDigests() => table.OpenDigests();

    public void Dispose() => table.Dispose();
}
