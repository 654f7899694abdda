using KvMessages.Repair;
using KvNode.Clock;
using KvNode.Lifecycle;
using KvNode.Replica.Partitions;

namespace KvNode.Replica;

/// <summary>Parent of all partitions' replicas on this node, each named <c>replica-n</c>.</summary>
internal sealed class Replicas : UntypedActor
{
    public const string Name = "replicas";

    private const string Dispatcher = "akka.actor.replica-dispatcher";

    private readonly IActorRef[] _replicas = new IActorRef[Key.Partitions];

    /// <param name="publish">Called with the reference of each replica.</param>
    public Replicas(
        HybridClock clock, LocalReplica store, Func<int, RepairMark> watermarks, NodeLimits limits,
        Action<int, IActorRef> publish)
    {
        var highest = store.Highest;
        for (var partition = 0; partition < _replicas.Length; partition++)
        {
            var props = PartitionReplica.Props(clock, store, watermarks, new ReplicaState(highest, limits));
            _replicas[partition] = Context.ActorOf(props.WithDispatcher(Dispatcher), NameOf(partition));
            publish(partition, _replicas[partition]);
        }
    }

    public static string NameOf(int partition) => $"replica-{partition}";

    protected override SupervisorStrategy SupervisorStrategy() => new TreeStrategy();

    protected override void OnReceive(object message)
    {
        if (message is ReplicaRequest request)
            _replicas[request.Key.Partition].Forward(request);
        else if (message is ServeWaiting waiting)
            _replicas[waiting.Key.Partition].Forward(waiting);
        else
            Unhandled(message);
    }
}
