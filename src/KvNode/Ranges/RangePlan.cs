using Akka.Actor;
using KvMessages.Client;
using KvNode.Peers;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Ranges;

/// <summary>What a <see cref="RangeCoordinator"/> is made for.</summary>
internal sealed class RangePlan(
    RangeEntities request, IActorRef replyTo, Replication shared, RangeSource own, HashRing ring)
    : IActorProducer<RangeCoordinator>
{
    public RangeEntities Request => request;

    public IActorRef ReplyTo => replyTo;

    public Replication Shared => shared;

    /// <summary>This node's entries.</summary>
    public RangeSource Own => own;

    /// <summary>The one that the sources were chosen by.</summary>
    public HashRing Ring => ring;

    /// <summary>Who is scanned: for a cluster's range every node of the ring, else this one.</summary>
    public Peer[] Sources { get; } = request.IsCluster
        ? [.. ring.Members.Select(member => shared.Peers[member])]
        : [shared.Peers.Self];

    /// <summary>The sources are in the order of the ring's members.</summary>
    public int SourceOf(RingMember member) => ring.Members.IndexOf(member);

    public ActorBase Produce() => new RangeCoordinator(this);
}
