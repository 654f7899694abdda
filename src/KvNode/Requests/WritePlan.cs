using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>What a <see cref="WriteCoordinator"/> is made for.</summary>
internal sealed class WritePlan(ClientRequest request, IActorRef replyTo, Replication shared, HashRing ring)
    : IActorProducer<WriteCoordinator>
{
    public ClientRequest Request { get; } = request;

    public IActorRef ReplyTo { get; } = replyTo;

    public Replication Shared { get; } = shared;

    /// <summary>The one that the replicas were chosen by.</summary>
    public HashRing Ring { get; } = ring;

    /// <summary>Who gets the entry. Fewer than were asked for, if the ring has become smaller since.</summary>
    public PreferenceList Replicas { get; } =
        ring.Replicas(request.Key, Math.Min(request.Quorum.From, ring.Members.Length));

    public Entry Stamp(Version version) => Request is PutEntity put
        ? Entry.Put(put.Key, version, put.Value, put.ExpiresAt)
        : Entry.Tombstone(Request.Key, version);

    /// <summary>The same with the ring of now.</summary>
    public WritePlan Renewed() => new(Request, ReplyTo, Shared, Shared.Ring);

    public ActorBase Produce() => new WriteCoordinator(this);
}
