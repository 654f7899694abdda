namespace KvMessages.Client;

/// <summary>
/// Bounds the bytes that requests hold in memory, each through a <see cref="MemoryLease"/>. The last quarter is for
/// small leases, so that small requests go on while large ones wait. Thread-safe.
/// </summary>
/// <remarks>
/// A PUT is charged its value, and a copy per replica. A conditional write is charged like a PUT of the larger of the
/// new and the stored value, and a GET twice the value's size. A batch is charged its body's size times (2 + replicas),
/// plus twice the values that it reads. A transaction is charged like a batch, plus the current values of its keys.
/// <para>A range or listing is charged its chunk or page times (2 + replicas), and twice as much through a view. A
/// watch is charged twice the values in transit, plus the changed keys that it has yet to send.</para>
/// </remarks>
public sealed class MemoryBudget(long limit)
{
    /// <summary>The largest lease that counts as small, in bytes.</summary>
    public const int SmallLease = 64 * 1024;

    /// <summary>Values up to this size are bounded by the limits on connections and requests already.</summary>
    public const int SmallValue = 8 * 1024;

    private long _used;
    private long _usedByLarge;
    private long _refusals;
    private long _reported;

    /// <summary>Raised on the thread that has returned bytes.</summary>
    internal event Action? Returned;

    public long Limit => limit;

    public long Used => Volatile.Read(ref _used);

    /// <summary>How often a request was refused for lack of memory.</summary>
    public long Refusals => Volatile.Read(ref _refusals);

    /// <summary>Values up to this size are not charged.</summary>
    internal int MaxUncharged { get; init; } = SmallValue;

    /// <summary>Null except in a simulation, which then decides in <see cref="IsUsedUp"/>.</summary>
    internal Func<bool, bool>? Shortage { get; init; }

    /// <summary>No lease is charged more, so a value of any size fits when it is nearly alone.</summary>
    internal long MaxLease => limit / 8 * 5;

    /// <summary>Grows with each refusal and each <see cref="ReportShortage"/>.</summary>
    internal long Shortages => Refusals + Volatile.Read(ref _reported);

    /// <summary>Requests are waiting for memory.</summary>
    internal bool IsShort
    {
        get => Volatile.Read(ref field);
        set => Volatile.Write(ref field, value);
    }

    /// <summary>Small leases hold less than their quarter.</summary>
    internal bool HasSmallShare => Used - Volatile.Read(ref _usedByLarge) < limit / 4;

    /// <summary>Begins an empty lease, which the caller must dispose.</summary>
    public MemoryLease Lease() => new(this);

    /// <param name="leavesRoom">
    /// Keeps a sixteenth free, enough to read the largest value. Waiting requests would otherwise take each returned
    /// byte, and leave none to the running ones that cannot wait.
    /// </param>
    internal bool TryGrow(long from, long to, bool isSmall, bool leavesRoom)
    {
        var more = to - from;
        var ceiling = isSmall ? limit : limit / 4 * 3 - (leavesRoom ? limit / 16 : 0);
        if (Shortage is not null)
            ceiling = IsUsedUp(Used + more > ceiling) ? 0 : long.MaxValue;
        for (var used = Used; used + more <= ceiling; used = Used)
        {
            if (Interlocked.CompareExchange(ref _used, used + more, used) != used)
                continue;
            CountLarge(from, to);
            return true;
        }

        return false;
    }

    /// <param name="isAtLimit">Whether the bytes in use call for a refusal.</param>
    internal bool IsUsedUp(bool isAtLimit) => Shortage?.Invoke(isAtLimit) ?? isAtLimit;

    internal void Resize(long from, long to)
    {
        CountLarge(from, to);
        Interlocked.Add(ref _used, to - from);
        if (to < from)
            Returned?.Invoke();
    }

    internal void Split(long whole, long part)
    {
        CountLarge(whole, whole - part);
        CountLarge(0, part);
    }

    internal void CountRefusal() => Interlocked.Increment(ref _refusals);

    /// <summary>Makes slow clients give way as a refusal does.</summary>
    internal void ReportShortage() => Interlocked.Increment(ref _reported);

    private void CountLarge(long from, long to)
    {
        var change = (to > SmallLease ? to : 0) - (from > SmallLease ? from : 0);
        if (change != 0)
            Interlocked.Add(ref _usedByLarge, change);
    }
}
