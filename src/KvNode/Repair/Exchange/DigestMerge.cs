using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>Lines up the participants' listings of the same buckets by key, page by page.</summary>
internal sealed class DigestMerge(int participants)
{
    private readonly Queue<EntryStamp>[] _pages =
        [.. Enumerable.Range(0, participants).Select(_ => new Queue<EntryStamp>())];

    private readonly Key?[] _positions = new Key?[participants];
    private readonly bool[] _hasEnded = new bool[participants];

    /// <summary>The participants whose next page is needed.</summary>
    public int[] Dry => [.. Enumerable.Range(0, _pages.Length).Where(IsDry)];

    /// <summary>The participant's next page begins after this key.</summary>
    public Key? PositionOf(int participant) => _positions[participant];

    public void Add(int participant, Stamps page)
    {
        _pages[participant] = new Queue<EntryStamp>(page.Entries);
        _hasEnded[participant] = page.IsLast;
        _positions[participant] = page.IsLast ? null : page.Entries[^1].Key;
    }

    /// <summary>
    /// Each participant's entry of the next key, until one participant needs its next page, or all listings have ended.
    /// </summary>
    public IEnumerable<EntryStamp?[]> Take()
    {
        while (Lowest() is { } key)
        {
            yield return Array.ConvertAll(_pages, page =>
                page.TryPeek(out var head) && head.Key.Equals(key) ? page.Dequeue() : (EntryStamp?)null);
        }
    }

    private bool IsDry(int participant) => _pages[participant].Count == 0 && !_hasEnded[participant];

    private Key? Lowest()
    {
        Key? lowest = null;
        for (var participant = 0; participant < _pages.Length; participant++)
        {
            if (IsDry(participant))
                return null;
            if (_pages[participant].TryPeek(out var head)
                && (lowest is null || EntryStamp.Order.Compare(head.Key, lowest) < 0))
                lowest = head.Key;
        }

        return lowest;
    }
}
