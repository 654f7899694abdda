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

    private int _next;

    /// <summary>Whether the version is among those remembered as stored and read here.</summary>
    public bool Has(Version version) => _shown is not null && Array.IndexOf(_shown, version) >= 0;

    /// <summary>False if no read has seen the version here.</summary>
    public bool MayHave(Version version) => version <= bound || Has(version);

    /// <summary>Records that a read has seen the version.</summary>
    public void Add(Version version)
    {
        if (MayHave(version))
            return;
        _shown ??= new Version[Capacity];
        if (_shown[_next] > bound)
            bound = _shown[_next];
        _shown[_next] = version;
        _next = (_next + 1) % Capacity;
    }
}
