using Akka.Cluster;
using Akka.Cluster.Sharding;
using KvNode.Peers;

namespace KvNode.Clustering.Sharding;

/// <summary>Starts Akka.Cluster.Sharding for the schedulers. Read <see cref="SchedulerAllocation"/> next.</summary>
/// <param name="host">This node's <see cref="SchedulerHost"/>.</param>
internal sealed class SchedulerRegion(IActorRef host, PeerTable peers, int moveAtOnce, Func<int, Props> schedulerOf)
{
    private const string TypeName = "keepers";

    /// <summary>Has the partition's scheduler started, wherever its shard is or will be allocated.</summary>
    public static void Request(IActorRef region, int partition) =>
        region.Tell(new ShardRegion.StartEntity(SchedulerIds.Of(partition)), ActorRefs.NoSender);

    /// <returns>This node's shard region in the cluster.</returns>
    public Task<IActorRef> StartAsync(Cluster cluster)
    {
        var sharding = ClusterSharding.Get(cluster.System);
        return sharding.StartAsync(
            TypeName, id => EntityOf(SchedulerIds.PartitionOf(id)), sharding.Settings, new SchedulerIds(),
            new SchedulerAllocation(cluster, peers, moveAtOnce), PoisonPill.Instance);
    }

    private Props EntityOf(int partition) => Props.Create<SchedulerEntity>(partition, schedulerOf(partition), host);
}
