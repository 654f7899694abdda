using KvMessages.Repair;
using KvNode.Storage.Trees;

namespace KvNode.Storage.Errors;

/// <summary>The index of a <see cref="MonitoredTable"/>. A failed write is left to the flush that it fails.</summary>
internal sealed class MonitoredDigests(IDigestStore store, ReadErrors errors) : IDigestStore
{
    public int BatchSize => store.BatchSize;

    public bool NeedsJournalSync => store.NeedsJournalSync;

    public void Enqueue(IReadOnlyList<Entry> entries) => store.Enqueue(entries);

    /// <summary>Reports the reads of the queue. A fold reports its own reads, and a drain also writes.</summary>
    public void Drain(Action<ArraySegment<EntryStamp>> fold)
    {
        var isFolding = false;
        try
        {
            store.Drain(digests =>
            {
                isFolding = true;
                fold(digests);
                isFolding = false;
            });
        }
        catch (Exception e) when (!isFolding && (e is UnreadableQueueException || ReadErrors.IsDamage(e)))
        {
            errors.ReportOfIndex(e, static index => index.CatchUp());
            throw;
        }
    }

    public Key? ReadPosition() => Read(store.ReadPosition);

    public void WritePosition(Key? next) => store.WritePosition(next);

    public IReadOnlyList<TreeBranch> ReadBranches() => Read(store.ReadBranches);

    public EntryStamp[] Find(IReadOnlyList<EntryStamp> digests)
    {
        try
        {
            return store.Find(digests);
        }
        catch (Exception e)
        {
            // The caller reuses its buffer.
            EntryStamp[] copy = [.. digests];
            errors.ReportOfIndex(e, index => index.Repeat(() => Find(copy)));
            throw;
        }
    }

    public void Write(IReadOnlyList<EntryStamp> digests, IReadOnlyList<TreeBranch> branches) =>
        store.Write(digests, branches);

    public IReadOnlyList<EntryStamp> List(DigestRange range, int limit) => Read(() => store.List(range, limit));

    private T Read<T>(Func<T> read)
    {
        try
        {
            return read();
        }
        catch (Exception e)
        {
            errors.ReportOfIndex(e, index => index.Repeat(() => Read(read)));
            throw;
        }
    }
}
