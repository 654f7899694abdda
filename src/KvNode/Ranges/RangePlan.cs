using KvNode.Peers;
using KvNode.Requests;
using KvNode.Runtime;

namespace KvNode.Ranges;

/// <summary>The arguments of a <see cref="RangeCoordinator"/>.</summary>
internal sealed class RangePlan(
    RangeEntities request, IActorRef replyTo, Replication replication, RangeSource own, HashRing ring)
    : IActorProducer<RangeCoordinator>
{
    public RangeEntities Request => request;

    public IActorRef ReplyTo => replyTo;

    public Replication Replication => replication;

    /// <summary>This node's entries.</summary>
    public RangeSource Own => own;

    /// <summary>The ring from which the sources were chosen.</summary>
    public HashRing Ring => ring;

    /// <summary>The nodes to scan: the whole ring for a cluster range, else only this node.</summary>
    public Peer[] Sources { get; } = request.IsCluster
        ? [.. ring.Members.Union(ring.Former?.Members ?? []).Select(member => replication.Peers[member])]
        : [replication.Peers.Self];

    public Quorum Quorum => replication.Settings.QuorumOf(request, ring);

    /// <summary>See <see cref="PageWait"/>. Less than a majority could miss writes, so such a range waits.</summary>
    public TimeSpan? Grace => request.IsCluster && Quorum.IsMajority ? replication.Settings.Reads.HedgeAfterMax : null;

    /// <summary>The first quota of each source of a cluster range.</summary>
    public PageQuota[] Quotas()
    {
        var (shares, chunkSize) = (new KeyShares(ring, replication.Settings, Quorum.From), own.Settings.ChunkSize);
        return [.. Sources.Select(peer => new PageQuota(shares.Of(peer.Member), Sources.Length, chunkSize))];
    }

    /// <summary>The same request on the current ring.</summary>
    public RangePlan Renewed() => new(request, replyTo, replication, own, replication.Ring);

    public ActorBase Produce() => new RangeCoordinator(this);
}
