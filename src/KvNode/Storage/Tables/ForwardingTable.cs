using KvNode.Storage.Trees;

namespace KvNode.Storage.Tables;

/// <summary>The base of a table that wraps another, and changes only some of what it does.</summary>
internal abstract class ForwardingTable(IEntryTable table) : IEntryTable
{
    public IEntryTable Inner => table;

    public string Id => table.Id;

    public string Place => table.Place;

    public virtual IReadOnlyList<FlushMark> Marks => table.Marks;

    public TableSize Size => table.Size;

    public int LostRanges => table.LostRanges;

    public bool CanPurge => table.CanPurge;

    public bool KeepsTags => table.KeepsTags;

    public bool KeepsIntents => table.KeepsIntents;

    public long CompactionBacklog => table.CompactionBacklog;

    public IEntryReader OpenReader() => Open(table.OpenReader);

    public IEntryReader OpenMainReader() => Open(table.OpenMainReader);

    public IEntryReader OpenScanner() => Open(table.OpenScanner);

    public IEntryWriter OpenWriter() => table.OpenWriter();

    public void ForgetLost() => table.ForgetLost();

    public void Reclaim(CancellationToken stop) => table.Reclaim(stop);

    public virtual IDigestStore OpenDigests() => table.OpenDigests();

    public void ReportOwnReadsTo(Action<Key, Exception> onFailed) => table.ReportOwnReadsTo(onFailed);

    public void Dispose() => table.Dispose();

    /// <summary>Opens a reader of any kind.</summary>
    protected virtual IEntryReader Open(Func<IEntryReader> open) => open();
}
