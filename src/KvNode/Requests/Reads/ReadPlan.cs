using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Peers;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>The arguments of a <see cref="ReadCoordinator"/>.</summary>
internal sealed class ReadPlan(
    GetEntity request, IActorRef replyTo, Replication shared, HashRing ring, DirectedRead? directed = null)
    : IActorProducer<ReadCoordinator>
{
    public GetEntity Request { get; } = request;

    public IActorRef ReplyTo { get; } = replyTo;

    public Replication Shared { get; } = shared;

    /// <summary>The ring from which the replicas were chosen.</summary>
    public HashRing Ring { get; } = ring;

    public Quorum Quorum { get; } = shared.Settings.QuorumOf(request, ring);

    /// <summary>The nodes to ask, in order; fewer than requested if the ring has shrunk.</summary>
    public Peer[] Replicas { get; } = ReadOrder.Of(
        ring.Owners(request.Key.Partition, shared.Settings.QuorumOf(request, ring).From), shared.Peers,
        directed?.First);

    /// <summary>Null for a client's read.</summary>
    public DirectedRead? Directed { get; } = directed;

    /// <summary>The same request on the current ring.</summary>
    public ReadPlan Renewed() => new(Request, ReplyTo, Shared, Shared.Ring, Directed);

    public ActorBase Produce() => new ReadCoordinator(this);
}

/// <summary>A quorum read that begins with a given replica, and answers with a <see cref="ReadOutcome"/>.</summary>
/// <param name="First">The replica's ordinal; null = any.</param>
/// <param name="Insists">No hedge replaces that replica: the read waits until it has answered or failed.</param>
internal sealed record DirectedRead(Key Key, int? First, bool Insists);

/// <param name="Newest">The entry behind the reply, even if it is a tombstone or has expired.</param>
/// <param name="Heard">The ordinals of the replicas that held nothing newer.</param>
internal sealed record ReadOutcome(ClientReply Reply, Change? Newest, IReadOnlyList<int> Heard)
    : INoSerializationVerificationNeeded;
