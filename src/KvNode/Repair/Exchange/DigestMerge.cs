using KvMessages;
using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>Lines up the parties' listings of the same buckets by key, page by page.</summary>
internal sealed class DigestMerge(int parties)
{
    private readonly Queue<EntryStamp>[] _pages =
        [.. Enumerable.Range(0, parties).Select(_ => new Queue<EntryStamp>())];

    private readonly Key?[] _positions = new Key?[parties];
    private readonly bool[] _hasEnded = new bool[parties];

    /// <summary>The parties whose next page is needed.</summary>
    public int[] Dry => [.. Enumerable.Range(0, _pages.Length).Where(IsDry)];

    /// <summary>The party's next page begins after this key.</summary>
    public Key? PositionOf(int party) => _positions[party];

    public void Add(int party, Stamps page)
    {
        (_pages[party], _hasEnded[party]) = (new Queue<EntryStamp>(page.Entries), page.IsLast);
        _positions[party] = page.IsLast ? null : page.Entries[^1].Key;
    }

    /// <summary>Each party's entry of the next key, until a party is dry or all have ended.</summary>
    public IEnumerable<EntryStamp?[]> Take()
    {
        while (Lowest() is { } key)
        {
            yield return Array.ConvertAll(_pages, page =>
                page.TryPeek(out var head) && head.Key.Equals(key) ? page.Dequeue() : (EntryStamp?)null);
        }
    }

    private bool IsDry(int party) => _pages[party].Count == 0 && !_hasEnded[party];

    private Key? Lowest()
    {
        Key? lowest = null;
        for (var party = 0; party < _pages.Length; party++)
        {
            if (IsDry(party))
                return null;
            if (_pages[party].TryPeek(out var head)
                && (lowest is null || EntryStamp.Order.Compare(head.Key, lowest) < 0))
                lowest = head.Key;
        }

        return lowest;
    }
}
