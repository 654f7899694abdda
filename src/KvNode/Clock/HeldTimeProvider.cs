namespace KvNode.Clock;

/// <summary>
/// Provides the wall clock without a <see cref="JumpHold">jump that is held</see>. The dates that a node stores in its
/// history and its ring never fall again, so a brief jump would stay in them.
/// </summary>
internal sealed class HeldTimeProvider(HybridClock clock, TimeProvider time) : TimeProvider
{
    public override long TimestampFrequency => time.TimestampFrequency;

    public override DateTimeOffset GetUtcNow() =>
        DateTimeOffset.FromUnixTimeMilliseconds(clock.Held(clock.WallClock(), clock.Steady));

    public override long GetTimestamp() => time.GetTimestamp();

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period) =>
        time.CreateTimer(callback, state, dueTime, period);
}
