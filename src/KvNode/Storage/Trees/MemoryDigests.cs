using KvMessages;
using KvMessages.Repair;

namespace KvNode.Storage.Trees;

/// <summary>The store for a table that has none of its own. It holds every key, and is built at each start.</summary>
internal sealed class MemoryDigests : IDigestStore
{
    private readonly DigestQueue _queue = new();
    private readonly Dictionary<int, TreeBranch> _branches = [];

    /// <summary>By the number of their branch.</summary>
    private readonly Dictionary<int, SortedList<Key, EntryStamp>> _stamps = [];

    private Key? _position = DigestIndex.FirstKey;

    public int BatchSize => 1_000;

    public void Enqueue(IReadOnlyList<Entry> entries) => _queue.Enqueue(entries);

    public void Drain(Action<ArraySegment<EntryStamp>> fold) => _queue.Drain(fold, BatchSize);

    public Key? ReadPosition() => _position;

    public void WritePosition(Key? next) => _position = next;

    public IReadOnlyList<TreeBranch> ReadBranches() => [.. _branches.Values];

    public EntryStamp[] Find(IReadOnlyList<EntryStamp> stamps) =>
        [.. stamps.Select(stamp => Around(stamp.Key).GetValueOrDefault(stamp.Key, DigestRow.Absent(stamp.Key)))];

    public void Write(IReadOnlyList<EntryStamp> stamps, IReadOnlyList<TreeBranch> branches)
    {
        foreach (var stamp in stamps)
        {
            if (stamp.Version == Version.None)
                Around(stamp.Key).Remove(stamp.Key);
            else
                Around(stamp.Key)[stamp.Key] = stamp;
        }

        foreach (var branch in branches)
            _branches[branch.Number] = branch;
    }

    public IReadOnlyList<EntryStamp> List(DigestRange range, int limit)
    {
        var (first, last) = (TreeBranch.NumberOf(range.First), TreeBranch.NumberOf(range.Last));
        var stamps = Enumerable.Range(first, last - first + 1)
            .Where(_stamps.ContainsKey)
            .SelectMany(number => _stamps[number].Values);
        return [.. stamps.Where(stamp => range.Contains(stamp.Key)).Take(limit)];
    }

    private SortedList<Key, EntryStamp> Around(Key key)
    {
        var number = TreeBranch.NumberOf(key.Hash);
        if (!_stamps.TryGetValue(number, out var stamps))
            _stamps[number] = stamps = new SortedList<Key, EntryStamp>(EntryStamp.Order);
        return stamps;
    }
}
