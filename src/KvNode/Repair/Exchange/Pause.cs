using KvNode.Lifecycle;

namespace KvNode.Repair.Exchange;

/// <summary>A scheduled message that an actor's task can wait for, while the actor's mailbox is suspended.</summary>
internal sealed class Pause : TaskCompletionSource, ICanTell
{
    public static Task For(TimeSpan time, NodeContext node)
    {
        var pause = new Pause();
        node.System.Scheduler.ScheduleTellOnce(time, pause, pause, ActorRefs.NoSender);
        return pause.Task;
    }

    void ICanTell.Tell(object message, IActorRef? sender) => TrySetResult();
}
