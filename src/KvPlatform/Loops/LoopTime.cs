namespace KvPlatform.Loops;

/// <summary>For deadlines, which ring once and are never changed: on a loop, it sets them there.</summary>
/// <param name="elsewhere">Has the timers of other threads.</param>
internal sealed class LoopTime(TimeProvider elsewhere) : TimeProvider
{
    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(period, Timeout.InfiniteTimeSpan);
        ArgumentOutOfRangeException.ThrowIfLessThan(dueTime, TimeSpan.Zero);
        return Loop.TrySetTimer(dueTime, callback, state) ?? elsewhere.CreateTimer(callback, state, dueTime, period);
    }
}
