using Akka.Configuration;
using Akka.Event;

namespace Simulator;

/// <summary>The scheduler of a simulated system: virtual time, as its node's clock shows it.</summary>
internal sealed class SimulatedScheduler : SchedulerBase, IDateTimeOffsetNowTimeProvider, IDisposable
{
    private readonly SimulatedProcess _process;
    private readonly NodeClock _clock;
    private readonly SimulationWorld _world;
    private bool _isStopped;

    public SimulatedScheduler(Config scheduler, ILoggingAdapter log)
        : base(scheduler, log)
    {
        var node = SimulatedNode.Of(scheduler);
        _process = node.Process;
        _clock = node.Clock;
        _world = node.World;
    }

    public override TimeSpan MonotonicClock => new(_clock.Monotonic);

    public override TimeSpan HighResMonotonicClock => new(_clock.Monotonic);

    protected override DateTimeOffset TimeNow => _clock.Now;

    /// <summary>What waits never happens.</summary>
    public void Dispose() => _isStopped = true;

    protected override void InternalScheduleTellOnce(
        TimeSpan delay, ICanTell receiver, object message, IActorRef? sender, ICancelable? cancelable) =>
        Begin(delay, TimeSpan.Zero, () => receiver.Tell(message, sender), cancelable);

    protected override void InternalScheduleTellRepeatedly(
        TimeSpan initialDelay,
        TimeSpan interval,
        ICanTell receiver,
        object message,
        IActorRef? sender,
        ICancelable? cancelable) =>
        Begin(initialDelay, interval, () => receiver.Tell(message, sender), cancelable);

    protected override void InternalScheduleOnce(TimeSpan delay, Action action, ICancelable? cancelable) =>
        Begin(delay, TimeSpan.Zero, action, cancelable);

    protected override void InternalScheduleOnce(TimeSpan delay, IRunnable action, ICancelable? cancelable) =>
        Begin(delay, TimeSpan.Zero, action.Run, cancelable);

    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, Action action, ICancelable? cancelable) =>
        Begin(initialDelay, interval, action, cancelable);

    protected override void InternalScheduleRepeatedly(
        TimeSpan initialDelay, TimeSpan interval, IRunnable action, ICancelable? cancelable) =>
        Begin(initialDelay, interval, action.Run, cancelable);

    private void Begin(TimeSpan delay, TimeSpan interval, Action action, ICancelable? cancelable)
    {
        if (_isStopped)
            throw new SchedulerException("The scheduler has been stopped: nothing can be scheduled any more");
        // Further away than time reaches is never.
        if (_clock.TrueTime(delay).Ticks < long.MaxValue - _world.Ticks)
            _process.SetTimer(delay, () => Fire(interval, action, cancelable));
    }

    private void Fire(TimeSpan interval, Action action, ICancelable? cancelable)
    {
        if (IsOver(cancelable))
            return;
        try
        {
            action();
        }
        catch (Exception e)
        {
            Log.Error(e, "Something scheduled has failed");
        }

        if (interval > TimeSpan.Zero && !IsOver(cancelable))
            Begin(interval, interval, action, cancelable);
    }

    private bool IsOver(ICancelable? cancelable) => _isStopped || cancelable is { IsCancellationRequested: true };
}
