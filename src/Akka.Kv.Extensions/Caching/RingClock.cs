namespace Akka.Kv.Extensions.Caching;

/// <summary>Relates the application's clock to the ring's time. Times are Unix milliseconds.</summary>
/// <remarks>
/// The estimate starts at the machine's clock, runs on monotonically, and changes only if the ring contradicts it. It
/// does not run on the application's clock, so a test that advances that clock still sees entries expire.
/// </remarks>
internal sealed class RingClock(TimeProvider application, TimeProvider machine)
{
    private const int VersionTimeShift = 20;
    private const long Noise = 25;
    private const long Jump = 1000;
    private const long TrustedFor = 10 * 60 * 1000;
    private const long Year = 365L * 24 * 60 * 60 * 1000;

    private readonly Lock _gate = new();
    private readonly long _machineStart = machine.GetTimestamp();
    private readonly long _applicationStart = application.GetTimestamp();
    private long _ringStart = machine.GetUtcNow().ToUnixTimeMilliseconds();
    private (long At, long WallStart)? _check;

    /// <summary>By the application's clock.</summary>
    public long Now => application.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Real time since this object was made.</summary>
    public long Elapsed => (long)machine.GetElapsedTime(_machineStart).TotalMilliseconds;

    public long RingNow => Volatile.Read(ref _ringStart) + Elapsed;

    /// <summary>How far the ring's time is ahead of the application's clock.</summary>
    public long Lead => Volatile.Read(ref _ringStart) + ApplicationElapsed - Now;

    /// <summary>Whether a test has moved the application's clock on, which the store cannot know.</summary>
    public bool IsFastForwarded => application != machine && ApplicationElapsed > Elapsed + Noise;

    /// <summary>Whether the ring has lately agreed with the estimate.</summary>
    /// <remarks>The monotonic clock may stand while the machine sleeps. That shows as a jump of the other.</remarks>
    public bool IsChecked
    {
        get
        {
            lock (_gate)
                return _check is var (at, start) && Elapsed - at < TrustedFor && Math.Abs(WallStart - start) < Jump;
        }
    }

    private long ApplicationElapsed => (long)application.GetElapsedTime(_applicationStart).TotalMilliseconds;

    private long WallStart => machine.GetUtcNow().ToUnixTimeMilliseconds() - Elapsed;

    /// <summary>False for the versions of a substitute that just counts its writes.</summary>
    public static bool HasTime(KvVersion version) => TimeOf(version) > Year;

    /// <summary>What to add to <see cref="Now"/> for the time on the clock of the record's writer.</summary>
    /// <returns>Null if the record does not tell, or does not come from a store that keeps time.</returns>
    public long? SkewOf(CacheRecord record, KvEntry? entry) =>
        entry is { ExpiresAt: not null } && HasTime(entry.Version) ? record.SkewAt(Lead) : null;

    /// <summary>A version may be a minute ahead of the ring's time, so it never corrects the estimate.</summary>
    /// <param name="sentAt">The <see cref="Elapsed"/> time before the write that has just got this version.</param>
    public void Confirm(KvVersion version, long sentAt)
    {
        lock (_gate)
        {
            if (Fits(TimeOf(version), sentAt))
                _check = (Elapsed, WallStart);
        }
    }

    /// <summary>Takes the ring's time from the expiry that a write with this ttl has just got.</summary>
    /// <param name="sentAt">The <see cref="Elapsed"/> time before the write.</param>
    public void Correct(DateTimeOffset expiresAt, TimeSpan ttl, long sentAt)
    {
        // Later expiries are cut off there.
        if (expiresAt.Year == DateTimeOffset.MaxValue.Year)
            return;
        var time = expiresAt.ToUnixTimeMilliseconds() - (long)ttl.TotalMilliseconds;
        lock (_gate)
        {
            if (!Fits(time, sentAt))
                Volatile.Write(ref _ringStart, time - ((sentAt + Elapsed) / 2));
            _check = (Elapsed, WallStart);
        }
    }

    private static long TimeOf(KvVersion version) => (long)(version.Value >> VersionTimeShift);

    private bool Fits(long time, long sentAt) => time >= _ringStart + sentAt - Noise && time <= RingNow + Noise;
}
