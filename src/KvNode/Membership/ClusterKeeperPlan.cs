using Akka.Actor;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Ring;

namespace KvNode.Membership;

/// <summary>What a <see cref="ClusterKeeper"/> is made for.</summary>
internal sealed record ClusterKeeperPlan : IActorProducer<ClusterKeeper>
{
    /// <summary>The nodes of the ring, this one included.</summary>
    public required PeerTable Peers { get; init; }

    /// <summary>Different in every run of this node.</summary>
    public required ulong Incarnation { get; init; }

    /// <summary>The keeper of another node.</summary>
    public required Func<RingMember, IActorRef> KeeperOf { get; init; }

    /// <summary>Gets a <see cref="LookAtPeer"/> when the cluster has news of one.</summary>
    public required IActorRef PeerMonitor { get; init; }

    public required MembershipSettings Settings { get; init; }

    /// <summary>Takes a new place, and calls the function when it is lost.</summary>
    public required Func<Action, ClusterSystem> TakeSeat { get; init; }

    public ActorBase Produce() => new ClusterKeeper(this);
}
