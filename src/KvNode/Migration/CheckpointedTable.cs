using KvNode.Storage;
using KvNode.Storage.Trees;

namespace KvNode.Migration;

/// <summary>Wraps a table to report the checkpoints that were written after it was opened.</summary>
internal sealed class CheckpointedTable(IEntryTable table, IReadOnlyList<FlushMark> checkpoints) : IEntryTable
{
    public string Id => table.Id;

    public string Place => table.Place;

    public IReadOnlyList<FlushMark> Marks => checkpoints;

    public TableSize Size => table.Size;

    public int LostRanges => table.LostRanges;

    public bool CanPurge => table.CanPurge;

    public bool KeepsTags => table.KeepsTags;

    public bool KeepsIntents => table.KeepsIntents;

    public IEntryReader OpenReader() => table.OpenReader();

    public IEntryReader OpenMainReader() => table.OpenMainReader();

    public IEntryReader OpenScanner() => table.OpenScanner();

    public IEntryWriter OpenWriter() => table.OpenWriter();

    public void ForgetLost() => table.ForgetLost();

    public void Reclaim(CancellationToken stop) => table.Reclaim(stop);

    public IDigestStore OpenDigests() => table.OpenDigests();

    public void Dispose() => table.Dispose();
}
