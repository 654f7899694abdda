using KvNode.Lifecycle;

namespace KvNode.Clustering.Sharding;

/// <summary>The sharded entity of a partition. It runs the scheduler, and registers it with this node's host.</summary>
/// <param name="host">The <see cref="SchedulerHost"/>, in the node's other actor system.</param>
internal sealed class SchedulerEntity(int partition, Props scheduler, IActorRef host) : UntypedActor
{
    private readonly IActorRef _scheduler = Context.ActorOf(scheduler, "keeper");

    protected override void PreStart() => host.Tell(new SchedulerHost.EntityStarted(partition, _scheduler), Self);

    protected override SupervisorStrategy SupervisorStrategy() => new TreeStrategy();

    protected override void OnReceive(object message) => Unhandled(message);

    protected override void PostStop() => host.Tell(new SchedulerHost.EntityStopped(partition, _scheduler), Self);
}
