namespace KvNode.Storage.Buffered;

/// <summary>A key's slot in a <see cref="RowCache"/>. Only the cache modifies it.</summary>
internal sealed class CachedRow(Key key)
{
    /// <summary>The bytes that a row takes in addition to its entry.</summary>
    private const int Overhead = 200;

    private volatile Found? _found;

    public Key Key => key;

    /// <summary>Null = not known yet.</summary>
    public Found? Known => _found;

    /// <summary>The number of requests that pin the row in the cache.</summary>
    public int Users { get; set; }

    /// <summary>The bytes charged to the cache for this row; 0 if it is not in the eviction queue.</summary>
    public long Size { get; set; }

    /// <summary>Whether the row was looked up since it was last considered for eviction.</summary>
    public bool WasUsed { get; set; }

    public long Bytes => Overhead + (_found?.Entry is { } entry ? EntryBuffer.SizeOf(entry) : 0);

    /// <summary>Keeps the newer of the given and the known entry. Null is older than any entry.</summary>
    public void Learn(Entry? entry)
    {
        if (_found is not { } known || (entry is not null && entry.Supersedes(known.Entry)))
            _found = new Found(entry);
    }

    /// <summary>Takes the outcome of a purge, which may be older than the known entry.</summary>
    public void Replace(Entry entry) => _found = new Found(entry.IsPurge ? null : entry);

    /// <param name="Entry">Null if the table has no row for the key.</param>
    internal sealed record Found(Entry? Entry);
}
