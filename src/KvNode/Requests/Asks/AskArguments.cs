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

    /// <summary>The span of this ask; null = the client's request is not traced.</summary>
    public Activity? BeginSpan()
    {
        var span = Spans.BeginUnder(Span, "kv.ask", ActivityKind.Client);
        span?.SetTag("server.address", Peer.Member.Address);
        return span;
    }

    /// <param name="message">The <see cref="Request"/>, or the <see cref="Renewed"/> one.</param>
    /// <returns>Null, or why it was not sent.</returns>
    public NotAsked? Send(ReplicaRequest message, PendingRequest open, Activity? span)
    {
        var refusal = Register(open);
        if (refusal is null)
            (Server ?? Peer.Replicas).Tell(Traced(message, span), open.Asker);
        return refusal;
    }

    /// <summary>Must precede the sending, so that the asker is told if the peer is lost in between.</summary>
    /// <returns>Null, or why the request must not be sent.</returns>
    public NotAsked? Register(PendingRequest open)
    {
        var isOpen = Peer.TryBegin(open, out var refusal)
            || (Kind.Writes() && !open.IsPoll && IsNeeded() && Peer.TryBegin(open, out refusal, isNeeded: true));
        return isOpen ? null : new NotAsked(refusal!);
    }

    public static ReplicaRequest Traced(ReplicaRequest message, Activity? span) =>
        span is null ? message : message with { Trace = span.Id };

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
    private bool IsNeeded()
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
