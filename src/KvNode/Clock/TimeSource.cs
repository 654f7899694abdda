namespace KvNode.Clock;

/// <summary>Reads a node's wall clock and its monotonic clock, and decides which of the two tells the time.</summary>
/// <param name="steadyClock">Only its timestamps are used.</param>
/// <param name="maxDrift">How far the wall clock may be from the ring's time, in milliseconds.</param>
internal sealed class TimeSource(TimeProvider time, TimeProvider steadyClock, long maxDrift)
{
    private const long NoHold = long.MaxValue;

    private readonly long _opened = steadyClock.GetTimestamp();
    private long _counted = NoHold;

    /// <summary>Milliseconds since this was made, which no setting of the wall clock changes.</summary>
    public long Steady => (long)steadyClock.GetElapsedTime(_opened).TotalMilliseconds;

    /// <summary>Milliseconds since the Unix epoch.</summary>
    public long WallClock() => time.GetUtcNow().ToUnixTimeMilliseconds();

    /// <summary>Sets what <see cref="Held"/> goes by.</summary>
    /// <param name="counted">See <see cref="JumpHold.Counted"/>.</param>
    public void HoldAt(long? counted) => Volatile.Write(ref _counted, counted ?? NoHold);

    /// <summary>The wall clock without a jump ahead that is held, or that no poll has seen yet.</summary>
    public long Held(long wall, long steady) =>
        Volatile.Read(ref _counted) is var counted && wall - steady - maxDrift > counted ? steady + counted : wall;

    /// <summary>The time to use as the wall clock, and the ring's time.</summary>
    public (long Now, long RingTime) Read(RingTime others)
    {
        var shown = WallClock();
        var steady = Steady;
        var wall = Held(shown, steady);
        if (others == Clock.RingTime.Own)
            return (wall, wall);
        var own = wall - steady;
        var ringTime = others.With(own);
        if (own < others.Floor)
            return (steady + ringTime, steady + ringTime);
        // A wall clock too far ahead of any peer's may be the wrong one; the ring's time is always safe.
        var isTrusted = own <= ringTime ? ringTime - own <= maxDrift : own - others.Last <= maxDrift;
        return (isTrusted ? wall : steady + ringTime, steady + ringTime);
    }
}
