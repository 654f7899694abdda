namespace KvPlatform.Loops;

/// <summary>
/// The deadlines of one <see cref="Loop"/>, in a hashed wheel (Varghese and Lauck, 1987). Nearly all are cancelled
/// within milliseconds, and here that takes no lock and wakes no thread. Only the loop's thread may use it.
/// </summary>
/// <param name="tick">Timers ring at whole ticks, so that many share one wake-up.</param>
internal sealed class TimerWheel(Loop loop, TimeSpan tick)
{
    /// <summary>By default, a round outlasts the usual deadlines. A later one wakes the loop once a round.</summary>
    private const int Slots = 512;

    private readonly Timer?[] _slots = new Timer?[Slots];
    private int _count;

    /// <summary>All timers up to this tick have rung. It is kept only while there are timers.</summary>
    private long _tick;

    /// <summary>That of Akka's scheduler.</summary>
    public static TimeSpan DefaultTick { get; } = TimeSpan.FromMilliseconds(10);

    private static double Milliseconds => TimeProvider.System.GetElapsedTime(0).TotalMilliseconds;

    private double Tick { get; } = tick.TotalMilliseconds;

    private bool IsOwnThread => loop.IsOwnThread;

    /// <summary>The milliseconds until the next slot with a timer; -1 = there is none.</summary>
    public int TimeLeft
    {
        get
        {
            if (_count == 0)
                return Timeout.Infinite;
            var next = _tick + 1;
            while (_slots[next % Slots] is null)
                next++;
            return (int)Math.Max(0, Math.Ceiling(next * Tick - Milliseconds));
        }
    }

    public ITimer Add(TimeSpan delay, TimerCallback callback, object? state)
    {
        var now = Milliseconds;
        if (_count++ == 0)
            _tick = (long)(now / Tick);
        var due = Math.Max(_tick + 1, (long)Math.Ceiling((now + delay.TotalMilliseconds) / Tick));
        ref var first = ref _slots[due % Slots];
        var timer = new Timer(this, callback, state) { Due = due, Next = first };
        first?.Previous = timer;
        return first = timer;
    }

    /// <summary>Posts the timers that are due.</summary>
    public void Advance()
    {
        if (_count == 0)
            return;
        var now = (long)(Milliseconds / Tick);
        for (_tick = Math.Max(_tick, now - Slots); _tick < now;)
            Ring(++_tick % Slots, upTo: now);
    }

    /// <summary>Posts all timers when the loop ends, as Akka's scheduler does, so that nobody waits for ever.</summary>
    public void RingAll()
    {
        for (var slot = 0; slot < Slots; slot++)
            Ring(slot, upTo: long.MaxValue);
    }

    private void Ring(long slot, long upTo)
    {
        for (var timer = _slots[slot]; timer is not null;)
        {
            var next = timer.Next;
            if (timer.Due <= upTo)
            {
                Remove(timer);
                loop.Post(timer);
            }

            timer = next;
        }
    }

    private void Remove(Timer timer)
    {
        if (timer.IsRemoved)
            return;
        if (timer.Previous is null)
            _slots[timer.Due % Slots] = timer.Next;
        else
            timer.Previous.Next = timer.Next;
        timer.Next?.Previous = timer.Previous;
        timer.Next = timer.Previous = null;
        timer.IsRemoved = true;
        _count--;
    }

    /// <summary>If another thread than the loop's disposes it, it stays in its slot, but holds nothing.</summary>
    private sealed class Timer(TimerWheel wheel, TimerCallback callback, object? state) : ITimer, IThreadPoolWorkItem
    {
        private volatile object? _state = state;
        private volatile TimerCallback? _callback = callback;

        public required long Due { get; init; }

        public Timer? Next { get; set; }

        public Timer? Previous { get; set; }

        public bool IsRemoved { get; set; }

        /// <returns>False: a deadline cannot be changed.</returns>
        public bool Change(TimeSpan dueTime, TimeSpan period) => false;

        public void Execute()
        {
            // In the opposite order to Dispose, so that no callback gets a cleared state.
            var argument = _state;
            _callback?.Invoke(argument);
        }

        public void Dispose()
        {
            _callback = null;
            _state = null;
            if (wheel.IsOwnThread)
                wheel.Remove(this);
        }

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }
    }
}
