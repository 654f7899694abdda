using Akka.Actor;
using KvMessages;
using KvMessages.Client;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>The arguments of a <see cref="WriteCoordinator"/>.</summary>
internal sealed class WritePlan(ClientRequest request, IActorRef replyTo, Replication shared, HashRing ring)
    : IActorProducer<WriteCoordinator>
{
    public ClientRequest Request { get; } = request;

    public IActorRef ReplyTo { get; } = replyTo;

    public Replication Shared { get; } = shared;

    /// <summary>The ring from which the replicas were chosen.</summary>
    public HashRing Ring { get; } = ring;

    public Quorum Quorum { get; } = shared.Settings.QuorumOf(request, ring);

    /// <summary>The nodes that get the entry; fewer than requested if the ring has shrunk.</summary>
    public PreferenceList Replicas { get; } =
        ring.Owners(request.Key.Partition, shared.Settings.QuorumOf(request, ring).From);

    public Entry Stamp(Version version) => Request is PutEntity put
        ? Entry.Put(put.Key, version, put.Value, ExpiryOf(put))
        : Entry.Tombstone(Request.Key, version);

    /// <summary>The same request on the current ring.</summary>
    public WritePlan Renewed() => new(Request, ReplyTo, Shared, Shared.Ring);

    public ActorBase Produce() => new WriteCoordinator(this);

    private long? ExpiryOf(PutEntity put) => put.TimeToLive is { } ttl ? Shared.Clock.Expiry.After(ttl) : put.ExpiresAt;
}
