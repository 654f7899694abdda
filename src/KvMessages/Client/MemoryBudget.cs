namespace KvMessages.Client;

/// <summary>
/// Bounds the bytes that requests hold in memory, each through a <see cref="MemoryLease"/>. The last quarter is for
/// small leases, so that small requests go on while large ones are refused. Thread-safe.
/// </summary>
public sealed class MemoryBudget(long limit)
{
    /// <summary>The largest lease that counts as small, in bytes.</summary>
    public const int SmallLease = 64 * 1024;

    /// <summary>Values up to this size are bounded by the limits on connections and requests already.</summary>
    public const int SmallValue = 8 * 1024;

    private long _used;
    private long _refusals;

    public long Limit => limit;

    public long Used => Volatile.Read(ref _used);

    /// <summary>How often a lease could not grow.</summary>
    public long Refusals => Volatile.Read(ref _refusals);

    /// <summary>No lease is charged more, so a value of any size fits when it is nearly alone.</summary>
    internal long MaxLease => limit / 8 * 5;

    /// <summary>Begins an empty lease, which the caller must dispose.</summary>
    public MemoryLease Lease() => new(this);

    internal bool TryAdd(long bytes, bool isSmall)
    {
        var ceiling = isSmall ? limit : limit / 4 * 3;
        for (var used = Used; used + bytes <= ceiling; used = Used)
        {
            if (Interlocked.CompareExchange(ref _used, used + bytes, used) == used)
                return true;
        }

        Interlocked.Increment(ref _refusals);
        return false;
    }

    /// <summary>Makes slow clients give way as a refusal does.</summary>
    internal void ReportShortage() => Interlocked.Increment(ref _refusals);

    internal void Add(long bytes) => Interlocked.Add(ref _used, bytes);
}
