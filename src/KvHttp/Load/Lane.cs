namespace KvHttp.Load;

/// <summary>The permits for one kind of work, so that too much of it holds up no other kind. Thread-safe.</summary>
/// <param name="whyFull">The reason for a request that gets no permit.</param>
internal sealed class Lane(long limit, string whyFull)
{
    private long _taken;

    public long Limit => limit;

    public long Taken => Volatile.Read(ref _taken);

    public string WhyFull => whyFull;

    /// <summary>False if a burst fits into the lane itself, so that a request beyond it would wait in vain.</summary>
    public bool HasQueue { get; init; } = true;

    public bool TryTake(long permits)
    {
        if (permits == 0)
            return true;
        for (var taken = Taken; taken + permits <= Limit; taken = Taken)
        {
            if (Interlocked.CompareExchange(ref _taken, taken + permits, taken) == taken)
                return true;
        }

        return false;
    }

    public void Return(long permits) => Interlocked.Add(ref _taken, -permits);
}
