using Microsoft.Extensions.Time.Testing;

namespace KvTesting;

/// <summary>
/// A fake clock that jumps over pauses: such a timer advances the clock by its due time, and fires once, right away.
/// Other timers wait for the test to advance the clock, unless <see cref="HasRealTimeouts"/>.
/// </summary>
/// <param name="isPause">Tells the pauses from the other timers.</param>
public sealed class SkippingClock(Func<SkippingClock.NewTimer, bool> isPause, DateTimeOffset? start = null)
    : FakeTimeProvider(start ?? new(2000, 1, 1, 0, 0, 0, TimeSpan.Zero))
{
    /// <summary>Whether the other timers run in real time, so that no jump makes them fire.</summary>
    public bool HasRealTimeouts { get; init; }

    /// <summary>For code that pauses with a <see cref="PeriodicTimer"/>. Its timeouts run in real time.</summary>
    public static SkippingClock ForPeriodicTimers() =>
        new(timer => timer.Period != Timeout.InfiniteTimeSpan) { HasRealTimeouts = true };

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        if (isPause(new(state, dueTime, period)))
        {
            Advance(dueTime);
            return TimeProvider.System.CreateTimer(callback, state, TimeSpan.Zero, Timeout.InfiniteTimeSpan);
        }

        return HasRealTimeouts
            ? TimeProvider.System.CreateTimer(callback, state, dueTime, period)
            : base.CreateTimer(callback, state, dueTime, period);
    }

    public sealed record NewTimer(object? State, TimeSpan DueTime, TimeSpan Period);
}
