using KvMessages.Access;

namespace KvNode.Access;

/// <summary>The API keys of one version of access.conf. Any thread may read them.</summary>
internal sealed class LoadedKeys(IReadOnlyList<AccessEntry> entries, ApiKeyTable table, string hash, TimeProvider time)
{
    private volatile ApiKeyTable _table = table;

    /// <summary>Asks the clock on each use, so that no request depends on a timer to be refused.</summary>
    public ApiKeyTable Table
    {
        get
        {
            var last = _table;
            var current = last.Current(time);
            if (current != last)
                _table = current;
            return current;
        }
    }

    public IReadOnlyList<AccessEntry> Entries => entries;

    /// <summary>The SHA-256 of the file.</summary>
    public string Hash => hash;
}
