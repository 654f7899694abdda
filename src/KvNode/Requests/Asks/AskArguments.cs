using System.Diagnostics;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>One request to one replica, and the arguments of its <see cref="ReplicaAsk"/>.</summary>
internal sealed class AskArguments(Peer peer, ReplicaRequest request, int round, int replica)
    : IActorProducer<ReplicaAsk>
{
    public Peer Peer { get; } = peer;

    public ReplicaRequest Request { get; } = request;

    /// <summary>The ring from which the replica was chosen; null when the request names none.</summary>
    public HashRing? Ring { get; init; }

    /// <summary>Null = a replica with another version of the <see cref="Ring"/> is not asked again.</summary>
    public Replication? Replication { get; init; }

    /// <summary>The request whose quorum applies; null = a majority of the key's replicas.</summary>
    public ClientRequest? Client { get; init; }

    /// <summary>
    /// The replica is asked only as a former owner. Once the catch-up is over it must get no more entries: they could
    /// arrive after its cleanup, and would stay.
    /// </summary>
    public bool IsOfFormerOwner { get; init; }

    /// <summary>The request with the current ring version; null when the key's replicas may have changed.</summary>
    public ReplicaRequest? Renewed => Replication!.Ring is var now && Replication.Settings.HasSameReplicas(now, Ring!)
        && !(IsOfFormerOwner && now.HasCaughtUpSince(Ring!))
            ? Request with { Ring = now.Version }
            : null;

    /// <summary>The coordinator's span; null = the request is not traced.</summary>
    public Activity? Span { get; init; }

    /// <summary>Whom to ask on that node; null = its replicas.</summary>
    public IActorRef? Server { get; init; }

    /// <summary>What the replica has replied to an earlier asker; null = the request is new.</summary>
    public OtherRing? TurnedAway { get; private init; }

    /// <summary>Whether the replica is this node's. False without <see cref="Replication"/>.</summary>
    public bool IsOwn => Peer == Replication?.Peers.Self;

    /// <summary>Whether a read waits for the answer.</summary>
    public bool IsOfRead => Request is ReadReplica or WriteReplica { IsWriteBack: true, MustHold: false };

    public RequestKind Kind => Request switch
    {
        ReadReplica { IsOfVersion: true } => RequestKind.VersionLookup,
        ReadReplica or ScanPage => RequestKind.Read,
        // Only a hint names the ring's id.
        WriteReplica { RingId: 0 } when IsOfRead => RequestKind.WriteBack,
        _ => RequestKind.Write,
    };

    /// <summary>The size of the value sent to the replica.</summary>
    public int Bytes => Request switch
    {
        WriteReplica write => write.Entry.Value.Length,
        ReplaceReplica replace => replace.Entry.Value.Length,
        _ => 0,
    };

    public int Round { get; } = round;

    /// <summary>Position of the replica, as the coordinator counts.</summary>
    public int Replica { get; } = replica;

    /// <summary>The arguments with which a <see cref="ReplicaAsk"/> takes over after this reply.</summary>
    public AskArguments After(OtherRing reply) => new(Peer, Request, Round, Replica)
    {
        Ring = Ring,
        Replication = Replication,
        Client = Client,
        IsOfFormerOwner = IsOfFormerOwner,
        Span = Span,
        Server = Server,
        TurnedAway = reply,
    };

    public ActorBase Produce() => new ReplicaAsk(this);

    /// <summary>Whether the key's other healthy replicas may be too few for a quorum.</summary>
    public bool IsNeeded()
    {
        if (Replication is not { Settings: var settings, Peers: var peers } || Ring is not { } ring)
            return false;
        // A move needs quorums of two sets of owners.
        if (ring.Former is not null || ring.Next is not null)
            return true;
        var quorum = Client is null ? Quorum.Majority(settings.ReplicasIn(ring)) : settings.QuorumOf(Client, ring);
        var others = 0;
        foreach (var owner in ring.Owners(Request.Key.Partition, quorum.From).AsSpan())
            others += peers[owner] != Peer && peers[owner].Writes.TakesMore ? 1 : 0;
        return others < quorum.Ack;
    }
}
