namespace KvNode.Watches;

/// <summary>Finds the watches of a key with one lookup for each length of prefix that is in use.</summary>
internal sealed class PrefixIndex<T>
    where T : class
{
    private readonly Dictionary<int, Dictionary<ulong, Dictionary<T, KeyPrefix>>> _byLengthAndHash = [];
    private ChangeFilter? _filter;

    public ChangeFilter Filter => _filter ??= ChangeFilter.Of(
        _byLengthAndHash.Values.SelectMany(byHash => byHash.Values).SelectMany(items => items.Values));

    public void Add(KeyPrefix prefix, T item)
    {
        var length = prefix.Utf8.Length;
        var hash = XxHash64.Hash(prefix.Utf8.Span);
        _byLengthAndHash.TryAdd(length, []);
        _byLengthAndHash[length].TryAdd(hash, []);
        _byLengthAndHash[length][hash].Add(item, prefix);
        _filter = null;
    }

    public void Remove(KeyPrefix prefix, T item)
    {
        var byHash = _byLengthAndHash[prefix.Utf8.Length];
        var hash = XxHash64.Hash(prefix.Utf8.Span);
        byHash[hash].Remove(item);
        if (byHash[hash].Count == 0)
            byHash.Remove(hash);
        if (byHash.Count == 0)
            _byLengthAndHash.Remove(prefix.Utf8.Length);
        _filter = null;
    }

    public IEnumerable<T> Matching(Key key)
    {
        foreach (var (length, byHash) in _byLengthAndHash)
        {
            if (length > key.Utf8.Length || !byHash.TryGetValue(XxHash64.Hash(key.Utf8.Span[..length]), out var items))
                continue;
            foreach (var (item, prefix) in items)
            {
                if (prefix.Matches(key))
                    yield return item;
            }
        }
    }
}
