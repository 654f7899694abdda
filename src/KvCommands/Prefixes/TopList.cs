namespace KvCommands.Prefixes;

/// <summary>Keeps the names with the most bytes, and only a sum of the rest. Of equals, the earlier wins.</summary>
internal sealed class TopList(long limit)
{
    private readonly PriorityQueue<(string Name, Amount Amount), (long Bytes, long Keys, long Earliness)> _kept = new();
    private long _added;

    public long RestCount => _added - _kept.Count;

    public Amount Rest { get; private set; }

    public void Add(string name, Amount amount)
    {
        _added++;
        var rank = (amount.Bytes, amount.Keys, -_added);
        if (_kept.Count < limit)
            _kept.Enqueue((name, amount), rank);
        else
            Rest += _kept.EnqueueDequeue((name, amount), rank).Amount;
    }

    /// <returns>The largest first.</returns>
    public IReadOnlyList<(string Name, Amount Amount)> Sorted() =>
        [.. _kept.UnorderedItems.OrderByDescending(item => item.Priority).Select(item => item.Element)];
}
