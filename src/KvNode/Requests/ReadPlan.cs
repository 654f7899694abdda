using Akka.Actor;
using KvMessages.Client;
using KvNode.Peers;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>What a <see cref="ReadCoordinator"/> is made for.</summary>
internal sealed class ReadPlan(GetEntity request, IActorRef replyTo, Replication shared, HashRing ring)
    : IActorProducer<ReadCoordinator>
{
    public GetEntity Request { get; } = request;

    public IActorRef ReplyTo { get; } = replyTo;

    public Replication Shared { get; } = shared;

    /// <summary>The one that the replicas were chosen by.</summary>
    public HashRing Ring { get; } = ring;

    /// <summary>
    /// In the order in which they are to be asked. Fewer than were asked for, if the ring has become smaller since.
    /// </summary>
    public Peer[] Replicas { get; } = ReadOrder.Of(
        ring.Replicas(request.Key, Math.Min(request.Quorum.From, ring.Members.Length)), shared.Peers);

    /// <summary>The same with the ring of now.</summary>
    public ReadPlan Renewed() => new(Request, ReplyTo, Shared, Shared.Ring);

    public ActorBase Produce() => new ReadCoordinator(this);
}
