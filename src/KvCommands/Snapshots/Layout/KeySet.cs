namespace KvCommands.Snapshots.Layout;

/// <summary>The keys that a restore is limited to.</summary>
internal sealed class KeySet
{
    private readonly HashSet<string> _keys;
    private readonly List<string> _sorted;

    public KeySet(IEnumerable<string> keys)
    {
        _keys = new(keys, StringComparer.Ordinal);
        _sorted = [.. _keys.Order(SnapshotPart.KeyOrder)];
    }

    /// <summary>Each key once, in the order of a snapshot.</summary>
    public IReadOnlyList<string> Sorted => _sorted;

    /// <summary>The longest text that all keys begin with. It does not end within a surrogate pair.</summary>
    public string CommonPrefix
    {
        get
        {
            var length = _sorted[0].AsSpan().CommonPrefixLength(_sorted[^1]);
            return _sorted[0][..(length > 0 && char.IsHighSurrogate(_sorted[0][length - 1]) ? length - 1 : length)];
        }
    }

    /// <summary>Parts whose common prefixes are longer, or are a whole key. It needs at least two keys.</summary>
    public IEnumerable<KeySet> Split()
    {
        var length = CommonPrefix.Length;
        return _sorted.GroupBy(key => key.Length > length ? Rune.GetRuneAt(key, length) : (Rune?)null)
            .Select(keys => new KeySet(keys));
    }

    public bool Contains(string key) => _keys.Contains(key);

    /// <summary>Whether any of the keys lies in the part's range.</summary>
    public bool Overlaps(SnapshotPart part)
    {
        var found = _sorted.BinarySearch(part.FirstKey, SnapshotPart.KeyOrder);
        var next = found >= 0 ? found : ~found;
        return next < _sorted.Count && !SnapshotPart.Precedes(part.LastKey, _sorted[next]);
    }
}
