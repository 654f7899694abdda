using Akka.Configuration;
using Akka.Dispatch;
using Akka.Event;
using KvNode.Lifecycle;

// Configuration files name this class, so it keeps its namespace.
namespace KvNode.Hosting;

/// <summary>
/// Akka's scheduler, but asleep until a job is due. Akka's own wakes two threads at every tick, which is a quarter of
/// what an idle node costs. Jobs are still due at whole ticks, so that those of many requests share one wake-up.
/// </summary>
internal sealed class TicklessScheduler : SchedulerBase, IDateTimeOffsetNowTimeProvider, IDisposable
{
    private const int MinSweep = 1024;

    private readonly object _gate = new();
    private readonly PriorityQueue<Job, (long Tick, long Order)> _jobs = new();
    private readonly TimeSpan _tick;
    private readonly Thread _thread;
    private long _order;
    private int _sweepAt = MinSweep;
    private bool _isStopped;

    public TicklessScheduler(Config config, ILoggingAdapter log)
        : base(config, log)
    {
        _tick = config.GetTimeSpan("akka.scheduler.tick-duration");
        if (_tick < TimeSpan.FromMilliseconds(1))
            throw new ConfigurationException($"akka.scheduler.tick-duration is {_tick}, but must be at least 1 ms.");
        _thread = new Thread(Serve) { Name = "scheduler", IsBackground = true };
        _thread.UnsafeStart();
    }

    public override TimeSpan MonotonicClock => HighResMonotonicClock;

    public override TimeSpan HighResMonotonicClock => TimeProvider.System.GetElapsedTime(0);

    protected override DateTimeOffset TimeNow => TimeProvider.System.GetLocalNow();

    /// <summary>Runs the waiting jobs at once, as Akka's scheduler does, so that no task waits for ever.</summary>
    public void Dispose()
    {
        lock (_gate)
        {
            _isStopped = true;
            Monitor.Pulse(_gate);
        }

        if (Thread.CurrentThread != _thread)
            _thread.Join(SchedulerConfig.GetTimeSpan("akka.scheduler.shutdown-timeout"));
    }

    protected override void InternalScheduleTellOnce(
        TimeSpan delay, ICanTell receiver, object message, IActorRef? sender, ICancelable? cancelable) =>
        Add(delay, new(new Telling(receiver, message, sender, cancelable), TimeSpan.Zero, cancelable));

    protected override void InternalScheduleTellRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, ICanTell receiver, object message, IActorRef? sender,
        ICancelable? cancelable) =>
        Add(initialDelay, new(new ActionRunnable(() => receiver.Tell(message, sender)), interval, cancelable));

    protected override void InternalScheduleOnce(TimeSpan delay, Action action, ICancelable? cancelable) =>
        Add(delay, new(new ActionRunnable(action), TimeSpan.Zero, cancelable));

    protected override void InternalScheduleOnce(TimeSpan delay, IRunnable action, ICancelable? cancelable) =>
        Add(delay, new(action, TimeSpan.Zero, cancelable));

    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, Action action, ICancelable? cancelable) =>
        Add(initialDelay, new(new ActionRunnable(action), interval, cancelable));

    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, IRunnable action, ICancelable? cancelable) =>
        Add(initialDelay, new(action, interval, cancelable));

    private void Add(TimeSpan delay, Job job)
    {
        if (!TryAdd(HighResMonotonicClock, delay, job))
            throw new SchedulerException("The scheduler has stopped and accepts no more jobs.");
    }

    private bool TryAdd(TimeSpan start, TimeSpan delay, Job job)
    {
        var due = (long)(((Int128)start.Ticks + delay.Ticks + _tick.Ticks - 1) / _tick.Ticks);
        lock (_gate)
        {
            if (_isStopped)
                return false;
            if (_jobs.Count >= _sweepAt)
                SweepCancelled();
            if (!_jobs.TryPeek(out _, out var first) || due < first.Tick)
                Monitor.Pulse(_gate);
            _jobs.Enqueue(job, (due, _order++));
            return true;
        }
    }

    /// <summary>A cancelled job would otherwise take memory until it is due.</summary>
    private void SweepCancelled()
    {
        var live = _jobs.UnorderedItems.Where(item => !item.Element.IsCancelled).ToList();
        _jobs.Clear();
        _jobs.EnqueueRange(live);
        _sweepAt = Math.Max(MinSweep, 2 * live.Count);
    }

    private void Serve()
    {
        while (TryTakeNext(out var job))
        {
            if (job.IsCancelled)
                continue;
            var thisTick = TimeSpan.FromTicks(HighResMonotonicClock.Ticks / _tick.Ticks * _tick.Ticks);
            Run(job.Work);
            if (job.Interval > TimeSpan.Zero)
                _ = TryAdd(thisTick, job.Interval, job);
        }
    }

    /// <returns>False when the scheduler has stopped and no job is left.</returns>
    private bool TryTakeNext(out Job job)
    {
        lock (_gate)
        {
            while (!_isStopped && MillisecondsToNext() is > 0 and var wait)
                Monitor.Wait(_gate, wait);
            return _jobs.TryDequeue(out job, out _);
        }
    }

    private int MillisecondsToNext()
    {
        if (!_jobs.TryPeek(out _, out var first))
            return int.MaxValue;
        var left = (first.Tick * _tick.TotalMilliseconds) - HighResMonotonicClock.TotalMilliseconds;
        return (int)Math.Clamp(Math.Ceiling(left), 0, int.MaxValue);
    }

    private void Run(IRunnable work)
    {
        try
        {
            work.Run();
        }
        catch (SchedulerException e)
        {
            Log.Debug(e, LifecycleEvents.TimerAfterStop);
        }
        catch (Exception e)
        {
            Log.Error(e, LifecycleEvents.TimerFailed, e.Message);
        }
    }

    /// <param name="Interval">Zero for a job that runs once.</param>
    private readonly record struct Job(IRunnable Work, TimeSpan Interval, ICancelable? Cancelable)
    {
        public bool IsCancelled => Cancelable is { IsCancellationRequested: true };
    }

    /// <summary>
    /// Sends one message. When cancelled, it lets go of the receiver at once: until the next sweep, up to a thousand
    /// finished requests would keep what they last referred to, outside any memory budget.
    /// </summary>
    private sealed class Telling : IRunnable
    {
        private readonly object _message;
        private readonly IActorRef? _sender;
        private readonly CancellationTokenRegistration _onCancel;
        private volatile ICanTell? _receiver;

        public Telling(ICanTell receiver, object message, IActorRef? sender, ICancelable? cancelable)
        {
            _receiver = receiver;
            _message = message;
            _sender = sender;
            if (cancelable is not null)
                _onCancel = cancelable.Token.UnsafeRegister(static self => ((Telling)self!)._receiver = null, this);
        }

        public void Run()
        {
            _onCancel.Unregister();
            _receiver?.Tell(_message, _sender);
        }

        public void Execute() => Run();
    }
}
