namespace KvCommands.Tests.Model.Time;

/// <summary>The life of a command's process, and its clock. Once it is killed, no timer or answer reaches it.</summary>
internal sealed class Life(string name, Scheduler scheduler, Dice dice, Trace trace) : TimeProvider
{
    /// <summary>The client draws its pauses, of up to this long, without a seed. So all last this long.</summary>
    private static readonly TimeSpan ShortestTimer = TimeSpan.FromSeconds(2);

    private readonly TaskCompletionSource _killed = new();

    public string Name => name;

    public Scheduler Scheduler => scheduler;

    public Dice Dice => dice;

    /// <summary>The chance that it is killed during a call that writes. Other calls are far less risky.</summary>
    public double Frailty { get; init; }

    public bool IsOver { get; private set; }

    public Task Killed => _killed.Task;

    public override long TimestampFrequency => TimeSpan.TicksPerSecond;

    public override DateTimeOffset GetUtcNow() => scheduler.Now;

    public override long GetTimestamp() => scheduler.Now.UtcTicks;

    public override ITimer CreateTimer(TimerCallback callback, object? state, TimeSpan dueTime, TimeSpan period)
    {
        var timer = new VirtualTimer(this, () => callback(state));
        timer.Change(dueTime, period);
        return timer;
    }

    public void Note(string text) => trace.Add(name, text);

    public void End() => IsOver = true;

    public void Kill()
    {
        IsOver = true;
        scheduler.After(TimeSpan.Zero, () => _killed.TrySetResult());
    }

    public void Risk(Dice call, bool writes)
    {
        if (call.Chance(writes ? Frailty : Frailty / 20))
            Kill();
    }

    private sealed class VirtualTimer(Life life, Action fire) : ITimer
    {
        private int _setting;

        public bool Change(TimeSpan dueTime, TimeSpan period)
        {
            var setting = Interlocked.Increment(ref _setting);
            if (dueTime != Timeout.InfiniteTimeSpan)
                life.Scheduler.After(dueTime < ShortestTimer ? ShortestTimer : dueTime, () => Fire(setting, period));
            return true;
        }

        public void Dispose() => Interlocked.Increment(ref _setting);

        public ValueTask DisposeAsync()
        {
            Dispose();
            return default;
        }

        private void Fire(int setting, TimeSpan period)
        {
            if (setting != Volatile.Read(ref _setting) || life.IsOver)
                return;
            if (period > TimeSpan.Zero)
                Change(period, period);
            fire();
        }
    }
}
