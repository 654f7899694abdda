namespace KvNode.Clock;

/// <summary>Provides <see cref="ExpiryClock.Now"/> to code that would do harm with a badly wrong wall clock.</summary>
internal sealed class RingTimeProvider(HybridClock clock, TimeProvider time) : TimeProvider
{
    public override long TimestampFrequency => time.TimestampFrequency;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeMilliseconds(clock.Expiry.Now);

    public override long GetTimestamp() => time.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        time.CreateTimer(callback, state, dueTime, period);
}
