using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>The store for a table that has none of its own. It holds every key, and is built at each start.</summary>
internal sealed class MemoryDigests : IDigestStore
{
    private readonly DigestQueue _queue = new();
    private readonly Dictionary<int, TreeBranch> _branches = [];

    /// <summary>By the number of their branch.</summary>
    private readonly Dictionary<int, SortedList<Key, EntryStamp>> _digests = [];

    private Key? _position = DigestIndex.FirstKey;

    public int BatchSize => 1_000;

    public bool NeedsJournalSync => false;

    public void Enqueue(IReadOnlyList<Entry> entries) => _queue.Enqueue(entries);

    public void Drain(Action<ArraySegment<EntryStamp>> fold) => _queue.Drain(fold, BatchSize);

    public Key? ReadPosition() => _position;

    public void WritePosition(Key? next) => _position = next;

    public IReadOnlyList<TreeBranch> ReadBranches() => [.. _branches.Values];

    public EntryStamp[] Find(IReadOnlyList<EntryStamp> digests) =>
        [.. digests.Select(digest => Around(digest.Key).GetValueOrDefault(digest.Key, DigestRow.Absent(digest.Key)))];

    public void Write(IReadOnlyList<EntryStamp> digests, IReadOnlyList<TreeBranch> branches)
    {
        foreach (var digest in digests)
        {
            if (digest.Version == Version.None)
                Around(digest.Key).Remove(digest.Key);
            else
                Around(digest.Key)[digest.Key] = digest;
        }

        foreach (var branch in branches)
            _branches[branch.Number] = branch;
    }

    public IReadOnlyList<EntryStamp> List(DigestRange range, int limit)
    {
        var (first, last) = (TreeBranch.NumberOf(range.First), TreeBranch.NumberOf(range.Last));
        var digests = Enumerable.Range(first, last - first + 1)
            .Where(_digests.ContainsKey)
            .SelectMany(number => _digests[number].Values);
        return [.. digests.Where(digest => range.Contains(digest.Key)).Take(limit)];
    }

    private SortedList<Key, EntryStamp> Around(Key key)
    {
        var number = TreeBranch.NumberOf(key.Hash);
        if (!_digests.TryGetValue(number, out var digests))
            _digests[number] = digests = new SortedList<Key, EntryStamp>(EntryStamp.Order);
        return digests;
    }
}
