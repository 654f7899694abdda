namespace KvNode.Hints;

/// <summary>
/// The newest version of each key in a log, so that only the last hint for an overwritten key is delivered. It tracks
/// the first <paramref name="maxKeys"/> keys; for later keys, every hint is delivered.
/// </summary>
internal sealed class NewestHints(int maxKeys)
{
    /// <summary>By the hash of the key.</summary>
    private Dictionary<ulong, Version> _versions = [];

    public void Add(Entry entry)
    {
        if (_versions.TryGetValue(entry.Key.Hash, out var known) ? entry.Version > known : _versions.Count < maxKeys)
            _versions[entry.Key.Hash] = entry.Version;
    }

    public bool HasNewerThan(Entry entry) =>
        _versions.TryGetValue(entry.Key.Hash, out var known) && known > entry.Version;

    /// <summary>Frees the memory once the log is empty.</summary>
    public void Clear()
    {
        if (_versions.Count > 0)
            _versions = [];
    }
}
