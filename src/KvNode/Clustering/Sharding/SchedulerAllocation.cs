using System.Collections.Immutable;
using Akka.Cluster;
using Akka.Cluster.Sharding;
using Akka.Event;
using KvNode.Peers;

namespace KvNode.Clustering.Sharding;

/// <summary>Has the shard coordinator follow the <see cref="SchedulerPlacement"/>.</summary>
internal sealed class SchedulerAllocation(Cluster cluster, PeerTable peers, int moveAtOnce) : IShardAllocationStrategy
{
    public Task<IActorRef> AllocateShard(
        IActorRef requester, string shardId,
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations)
    {
        // The coordinator asks only while it has a region. The requester need not be one.
        var any = currentShardAllocations.Keys.FirstOrDefault(requester);
        return Decide(any, () =>
        {
            var regions = ReachableByNode(currentShardAllocations.Keys);
            return PlacementOn(regions).NodeOf(SchedulerIds.PartitionOf(shardId)) is { } node ? regions[node] : any;
        });
    }

    public Task<IImmutableSet<string>> Rebalance(
        IImmutableDictionary<IActorRef, IImmutableList<string>> currentShardAllocations,
        IImmutableSet<string> rebalanceInProgress) => Decide<IImmutableSet<string>>([], () =>
    {
        // A handoff needs an answer from every region.
        var state = cluster.State;
        if (!state.Unreachable.IsEmpty || state.Members.Any(member => member.Status != MemberStatus.Up))
            return [];
        var regions = ReachableByNode(currentShardAllocations.Keys);
        var placement = PlacementOn(regions);
        var misplaced = regions.SelectMany(region => currentShardAllocations[region.Value]
            .Where(shard => placement.IsMisplaced(SchedulerIds.PartitionOf(shard), region.Key)));
        return [.. misplaced.Except(rebalanceInProgress).Take(moveAtOnce - rebalanceInProgress.Count)];
    });

    private SchedulerPlacement PlacementOn(Dictionary<string, IActorRef> regions) =>
        new(peers.Ring, regions.Keys.ToHashSet());

    private Dictionary<string, IActorRef> ReachableByNode(IEnumerable<IActorRef> regions)
    {
        var byAddress = regions.ToLookup(
            region => region.Path.Address.HasLocalScope ? cluster.SelfAddress : region.Path.Address);
        var state = cluster.State;
        var byNode = new Dictionary<string, IActorRef>();
        foreach (var member in state.Members.Except(state.Unreachable))
        {
            if (member.Status == MemberStatus.Up && byAddress[member.Address].FirstOrDefault() is { } region)
                byNode[ClusterSystem.NodeOf(member)] = region;
        }

        return byNode;
    }

    /// <summary>After an exception from its strategy, the coordinator would never allocate a shard again.</summary>
    private Task<T> Decide<T>(T fallback, Func<T> decide)
    {
        try
        {
            return Task.FromResult(decide());
        }
        catch (Exception failure)
        {
            cluster.System.Log.Error(failure, ClusterEvents.SchedulersNotPlaced, failure.Message);
            return Task.FromResult(fallback);
        }
    }
}
