namespace KvHttp.Tests.Load;

/// <summary>A clock for one thread. Unlike <see cref="FakeTimeProvider"/>, it stays fast with many timers.</summary>
internal sealed class ModelTime : TimeProvider
{
    private readonly PriorityQueue<Action, (long Due, long Order)> _events = new();
    private long _order;
    private long _ticks;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override long GetTimestamp() => _ticks;

    public override DateTimeOffset GetUtcNow() => DateTimeOffset.UnixEpoch.AddTicks(_ticks);

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new Timer();
        After(dueTime.TotalMilliseconds, Fire);
        return timer;

        void Fire()
        {
            if (timer.IsDisposed)
                return;
            callback(state);
            if (period > TimeSpan.Zero)
                After(period.TotalMilliseconds, Fire);
        }
    }

    public void After(double milliseconds, Action action) =>
        _events.Enqueue(action, (_ticks + TimeSpan.FromMilliseconds(milliseconds).Ticks, _order++));

    /// <summary>Runs the events of this many seconds, and the continuations of what they await.</summary>
    public void Run(int seconds)
    {
        var end = _ticks + seconds * TimeSpan.TicksPerSecond;
        var outer = SynchronizationContext.Current;
        SynchronizationContext.SetSynchronizationContext(new Context(this));
        try
        {
            while (_events.TryPeek(out _, out var next) && next.Due <= end)
            {
                _ticks = next.Due;
                _events.Dequeue()();
            }

            _ticks = end;
        }
        finally
        {
            SynchronizationContext.SetSynchronizationContext(outer);
        }
    }

    private sealed class Context(ModelTime time) : SynchronizationContext
    {
        public override void Post(SendOrPostCallback d, object? state) => time.After(0, () => d(state));
    }

    private sealed class Timer : ITimer
    {
        public bool IsDisposed { get; private set; }

        public bool Change(TimeSpan dueTime, TimeSpan period) => throw new NotSupportedException();

        public void Dispose() => IsDisposed = true;

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
