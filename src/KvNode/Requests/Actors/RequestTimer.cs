using Akka.Actor;

namespace KvNode.Requests;

/// <summary>
/// Sends a coordinator a message after a delay. Akka's scheduler keeps a cancelled timer until it would have been due,
/// and the garbage collector pauses to copy whatever lives that long. So a short timer comes first, and only a request
/// that outlasts it gets a second one for the rest.
/// </summary>
internal sealed class RequestTimer : ICanTell
{
    private static readonly TimeSpan FirstStep = TimeSpan.FromMilliseconds(20);

    private readonly IScheduler _scheduler;
    private volatile IActorRef? _receiver;

    /// <summary>When the message is due; null once the timer that delivers it is set.</summary>
    private TimeSpan? _due;

    public RequestTimer(IScheduler scheduler, TimeSpan delay, IActorRef receiver, object message)
    {
        (_scheduler, _receiver) = (scheduler, receiver);
        _due = delay > FirstStep ? scheduler.MonotonicClock + delay : null;
        scheduler.ScheduleTellOnce(_due is null ? delay : FirstStep, this, message, ActorRefs.NoSender);
    }

    /// <param name="due">By the scheduler's monotonic clock; it may have passed.</param>
    public static RequestTimer At(IScheduler scheduler, TimeSpan due, IActorRef receiver, object message)
    {
        var delay = due - scheduler.MonotonicClock;
        return new RequestTimer(scheduler, delay > TimeSpan.Zero ? delay : TimeSpan.Zero, receiver, message);
    }

    public void Cancel() => _receiver = null;

    void ICanTell.Tell(object message, IActorRef? sender)
    {
        if (_receiver is not { } receiver)
            return;
        var left = _due - _scheduler.MonotonicClock;
        _due = null;
        if (left > TimeSpan.Zero)
            _scheduler.ScheduleTellOnce(left.Value, this, message, sender);
        else
            receiver.Tell(message, sender);
    }
}
