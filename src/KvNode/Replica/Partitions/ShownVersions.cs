namespace KvNode.Replica;

/// <summary>
/// Tracks the versions of a partition that reads may have seen on this replica: the most recent ones exactly, the
/// others by an upper bound. Versions are unique in the cluster, so no keys are needed.
/// </summary>
/// <param name="bound">Any version up to this one may have been seen.</param>
public sealed class ShownVersions(Version bound)
{
    /// <summary>
    /// Sized for the writes that may still be in flight, since only they ask. Forgetting a version only makes the
    /// answers more conservative.
    /// </summary>
    public const int Capacity = 256;

    /// <summary>A ring buffer, allocated on first use.</summary>
    private Version[]? _shown;

    /// <summary>The tags of the lifted entries in <see cref="_shown"/>; null until there is one.</summary>
    private Version[]? _tags;

    private int _next;

    /// <summary>Whether the version is among those remembered as stored and read here.</summary>
    public bool Has(Version version) => _shown is not null && Array.IndexOf(_shown, version) >= 0;

    /// <summary>False if no read has seen the version here, not even as the tag of a lifted entry.</summary>
    public bool MayHave(Version version) =>
        MayHaveForgotten(version) || Has(version) || (_tags is not null && Array.IndexOf(_tags, version) >= 0);

    /// <summary>Records that a read has seen the version.</summary>
    public void Add(Version version) => Add(version, Version.None);

    /// <summary>Records that a read has seen the entry.</summary>
    internal void Add(Entry entry) => Add(entry.Version, entry.IsLifted ? entry.Tag : Version.None);

    internal bool MayHaveForgotten(Version tag) => tag <= bound;

    /// <summary>Any version up to this one may be seen without a record of it.</summary>
    internal void Forget(Version upTo) => bound = upTo > bound ? upTo : bound;

    /// <summary>The remembered versions under which the entry with this tag was seen.</summary>
    internal IReadOnlyList<Version> VersionsOf(Version tag) => _shown is null || tag == Version.None
        ? []
        : [.. _shown.Where((version, index) => version == tag || _tags?[index] == tag)];

    private void Add(Version version, Version tag)
    {
        if (MayHaveForgotten(version) || Has(version))
            return;
        _shown ??= new Version[Capacity];
        if (tag != Version.None)
            _tags ??= new Version[Capacity];
        Forget(_shown[_next]);
        _shown[_next] = version;
        _tags?[_next] = tag;
        _next = (_next + 1) % Capacity;
    }
}
