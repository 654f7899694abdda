namespace KvNode.Requests;

internal static class DueTimes
{
    /// <summary>Sends a message once, unless the result is cancelled before.</summary>
    /// <param name="due">By the scheduler's monotonic clock; it may have passed.</param>
    public static ICancelable TellAt(this IScheduler scheduler, TimeSpan due, IActorRef receiver, object message)
    {
        var delay = due - scheduler.MonotonicClock;
        return scheduler.ScheduleTellOnceCancelable(
            delay > TimeSpan.Zero ? delay : TimeSpan.Zero, receiver, message, ActorRefs.NoSender);
    }
}
