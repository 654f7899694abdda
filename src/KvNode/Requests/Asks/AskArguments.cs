using System.Diagnostics;
using KvNode.Peers;
using KvNode.Peers.Health;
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

    /// <summary>The request with the current ring version; null when the key's replicas may have changed.</summary>
    public ReplicaRequest? Renewed => Replication!.Ring is var now && Replication.Settings.HasSameReplicas(now, Ring!)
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

    /// <summary>Registers the request first, so that its asker is told if the peer is lost in between.</summary>
    /// <param name="message">The <see cref="Request"/>, or the <see cref="Renewed"/> one.</param>
    /// <returns>Null, or why it was not sent.</returns>
    public NotAsked? Send(ReplicaRequest message, PendingRequest open, Activity? span)
    {
        if (!Peer.TryBegin(open, out var refusal))
            return new NotAsked(refusal!);
        (Server ?? Peer.Replicas).Tell(span is null ? message : message with { Trace = span.Id }, open.Asker);
        return null;
    }

    /// <summary>The arguments with which a <see cref="ReplicaAsk"/> takes over after this reply.</summary>
    public AskArguments After(OtherRing reply) => new(Peer, Request, Round, Replica)
    {
        Ring = Ring,
        Replication = Replication,
        Span = Span,
        Server = Server,
        TurnedAway = reply,
    };

    public ActorBase Produce() => new ReplicaAsk(this);
}
