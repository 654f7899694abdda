namespace KvCommands.Prefixes;

/// <summary>Sums a listing by folder. A folder's keys come together, so only one folder is open at a time.</summary>
/// <param name="limit">How many folders and values are named.</param>
internal sealed class UsageTally(string prefix, string delimiter, long limit)
{
    private readonly TopList _folders = new(limit);
    private readonly TopList _values = new(limit);
    private string? _folder;
    private Amount _inFolder;
    private Amount _direct;

    public Amount Total { get; private set; }

    /// <param name="key">The next key of the listing.</param>
    public void Add(string key, long size)
    {
        var amount = new Amount(1, size);
        Total += amount;
        _values.Add(key, amount);
        var index = key.IndexOf(delimiter, prefix.Length, StringComparison.Ordinal);
        if (index < 0)
        {
            _direct += amount;
            return;
        }

        if (_folder is null || !key.StartsWith(_folder, StringComparison.Ordinal))
        {
            CloseFolder();
            _folder = key[..(index + delimiter.Length)];
        }

        _inFolder += amount;
    }

    public UsageReport Finish()
    {
        CloseFolder();
        return new(prefix, Total, _direct, _folders.Sorted(), _folders.RestCount, _folders.Rest, _values.Sorted());
    }

    private void CloseFolder()
    {
        if (_folder is not null)
            _folders.Add(_folder, _inFolder);
        _folder = null;
        _inFolder = default;
    }

    /// <summary>Keeps the names with the most bytes, and only a sum of the rest. Of equals, the earlier wins.</summary>
    private sealed class TopList(long limit)
    {
        private readonly PriorityQueue<(string Name, Amount Amount), (long Bytes, long Keys, long Earliness)> _kept =
            new();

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
}
