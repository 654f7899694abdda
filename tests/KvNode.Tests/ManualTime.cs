namespace KvNode.Tests;

/// <summary>
/// A wall clock that stands still until it moves or is set, and timers that fire only by hand.
/// </summary>
internal sealed class ManualTime : TimeProvider
{
    private readonly List<ManualTimer> _timers = [];
    private long _set;

    public long Milliseconds { get; set; } = 1_700_000_000_000;

    public override long TimestampFrequency => 1_000;

    public override long GetTimestamp() => Milliseconds - _set;

    /// <summary>As time that passes does not do it: only the wall clock shows another time.</summary>
    public void Set(long by)
    {
        Milliseconds += by;
        _set += by;
    }

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.FromUnixTimeMilliseconds(Milliseconds);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new ManualTimer(callback, state);
        _timers.Add(timer);
        return timer;
    }

    public void FireTimers() => _timers.ForEach(timer => timer.Fire());

    /// <summary>Fires only the timers that were changed to be due at once.</summary>
    public void FireDueTimers() => _timers.FindAll(timer => timer.IsDue).ForEach(timer => timer.Fire());

    private sealed class ManualTimer(TimerCallback callback, object? state) : ITimer
    {
        private bool _disposed;

        public bool IsDue { get; private set; }

        public void Fire()
        {
            IsDue = false;
            if (!_disposed)
                callback(state);
        }

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            IsDue = dueTime == TimeSpan.Zero;
            return true;
        }

        public void Dispose() => _disposed = true;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return ValueTask.CompletedTask;
        }
    }
}
