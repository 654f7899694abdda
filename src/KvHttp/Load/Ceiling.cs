namespace KvHttp.Load;

/// <summary>A fixed number of permits, which is never exceeded. Thread-safe.</summary>
/// <param name="whyFull">The reason for a request that gets no permit.</param>
internal sealed class Ceiling(long limit, string whyFull)
{
    private long _taken;
    private int _parked;

    public long Limit => limit;

    public long Free => limit - Volatile.Read(ref _taken);

    public string WhyFull => whyFull;

    /// <summary>The permits that are kept for requests in the <see cref="FairQueue"/>, free or not.</summary>
    public int Reserved { get; set; }

    /// <summary>Work that holds memory may use any free permit: those who keep one may need that memory.</summary>
    public bool CanSpare(int permits, bool holdsMemory = false) =>
        permits == 0 || permits <= Free - (holdsMemory ? 0 : Reserved + Volatile.Read(ref _parked));

    /// <summary>Changes how many permits are kept for scans that wait for memory.</summary>
    public void Park(int permits) => Interlocked.Add(ref _parked, permits);

    public bool TryTake(long permits)
    {
        for (var taken = limit - Free; taken + permits <= limit; taken = limit - Free)
        {
            if (Interlocked.CompareExchange(ref _taken, taken + permits, taken) == taken)
                return true;
        }

        return false;
    }

    public void Return(long permits) => Interlocked.Add(ref _taken, -permits);
}
