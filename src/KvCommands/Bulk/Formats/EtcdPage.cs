namespace KvCommands.Bulk.Formats;

/// <summary>What one of etcd's responses tells of its place in a dump. It is filled in while it is read.</summary>
internal sealed class EtcdPage
{
    private long _keys;
    private string? _firstKey;
    private string? _lastKey;

    public bool HasMore { get; set; }

    /// <summary>All keys of the requested range, also those beyond the limit; null if the dump does not say.</summary>
    public long? Count { get; set; }

    /// <param name="key">As the dump has it, in Base64; null if the entry cannot be read.</param>
    public void Add(string? key)
    {
        _firstKey = _keys++ == 0 ? key : _firstKey;
        _lastKey = key;
    }

    /// <summary>
    /// Whether its range has just the keys that the previous page has left out. A script may ask from that page's last
    /// key on, and so get that key again. Without counts, the response could be that of any other range.
    /// </summary>
    public bool Continues(EtcdPage previous)
    {
        var repeated = _firstKey is not null && _firstKey == previous._lastKey ? 1 : 0;
        return Count is { } count && count - repeated == previous.Count - previous._keys;
    }
}
