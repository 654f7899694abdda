using Akka.Actor;
using KvMessages.Client;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Ranges;

/// <summary>What the range coordinators of a node share.</summary>
/// <param name="PagesOf">The page server of a node.</param>
internal sealed record RangeNode(Replication Replication, RangeSource Store, Func<RingMember, IActorRef> PagesOf);

/// <summary>What a <see cref="RangeCoordinator"/> is made for.</summary>
internal sealed class RangePlan(RangeEntities request, IActorRef replyTo, RangeNode node, HashRing ring)
    : IActorProducer<RangeCoordinator>
{
    public RangeEntities Request => request;

    public IActorRef ReplyTo => replyTo;

    public RangeNode Node => node;

    /// <summary>The one that the sources were chosen by.</summary>
    public HashRing Ring => ring;

    /// <summary>Who is scanned: for a cluster's range every node of the ring, else this one.</summary>
    public Peer[] Sources { get; } = request.IsCluster
        ? [.. ring.Members.Select(member => node.Replication.Peers[member])]
        : [node.Replication.Peers.Self];

    /// <summary>The sources are in the order of the ring's members.</summary>
    public int SourceOf(RingMember member) => ring.Members.IndexOf(member);

    public ActorBase Produce() => new RangeCoordinator(this);
}
