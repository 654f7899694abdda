using KvPlatform.Loops;

namespace KvNode.Requests;

internal static class DueTimes
{
    /// <summary>Sends a message once, unless the result is cancelled before. A loop uses its own timers.</summary>
    /// <param name="due">By the scheduler's monotonic clock; it may have passed.</param>
    public static DueMessage TellAt(this IScheduler scheduler, TimeSpan due, IActorRef receiver, object message)
    {
        var delay = TimeSpan.FromTicks(Math.Max(0, (due - scheduler.MonotonicClock).Ticks));
        return Loop.Current is null
            ? new(scheduler.ScheduleTellOnceCancelable(delay, receiver, message, ActorRefs.NoSender), onLoop: null)
            : new(scheduled: null, Loop.TrySetTimer(delay, Tell, (receiver, message)));
    }

    private static void Tell(object? state)
    {
        var (receiver, message) = ((IActorRef, object))state!;
        receiver.Tell(message, ActorRefs.NoSender);
    }

    /// <summary>A message that waits in the scheduler, or in a loop.</summary>
    internal readonly struct DueMessage(ICancelable? scheduled, ITimer? onLoop)
    {
        public void Cancel()
        {
            scheduled?.Cancel();
            onLoop?.Dispose();
        }
    }
}
