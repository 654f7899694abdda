using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>A store's queue in memory. Every flush drains it, and a replay of the journal restores it.</summary>
internal sealed class DigestQueue
{
    /// <summary>More digests than gather between two flushes by default.</summary>
    internal const int Many = 250_000;

    private readonly Lock _gate = new();
    private PackedDigests _filling = new();

    /// <summary>The part that is being folded, or whose fold has failed.</summary>
    private PackedDigests _taken = new();

    private int _shrinkAt = Many;

    /// <summary>The digests that wait, outside a fold. A key may have several.</summary>
    public int Count => _filling.Count;

    /// <inheritdoc cref="IDigestStore.Enqueue"/>
    public void Enqueue(IReadOnlyList<Entry> entries)
    {
        lock (_gate)
        {
            foreach (var entry in entries)
                _filling.Add(DigestRow.After(entry));
            if (_filling.Count >= _shrinkAt)
                Shrink();
        }
    }

    /// <inheritdoc cref="IDigestStore.Drain"/>
    public void Drain(Action<ArraySegment<EntryStamp>> fold, int batchSize)
    {
        FoldTaken(fold, batchSize);
        lock (_gate)
            (_taken, _filling, _shrinkAt) = (_filling, _taken, Many);
        FoldTaken(fold, batchSize);
    }

    /// <summary>Keeps each key's last digest, so that rewriting keys takes no more memory while flushes fail.</summary>
    private void Shrink()
    {
        var last = new PackedDigests();
        foreach (var digest in _filling.Sorted())
            last.Add(digest);
        _filling = last;
        _shrinkAt = Math.Max(Many, 2 * last.Count);
    }

    private void FoldTaken(Action<ArraySegment<EntryStamp>> fold, int batchSize)
    {
        foreach (var digests in _taken.Sorted().Chunk(batchSize))
            fold(digests);
        _taken.Clear();
    }
}
