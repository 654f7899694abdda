using System.Diagnostics;
using Akka.Actor;
using KvMessages;
using KvMessages.Replica;
using KvNode.Peers;
using KvNode.Ring;

namespace KvNode.Requests;

/// <summary>The arguments of a <see cref="ReplicaAsk"/> or an <see cref="OwnAsk"/>.</summary>
internal sealed class AskArguments(Peer peer, ReplicaRequest request, int round, int replica)
    : IActorProducer<ReplicaAsk>
{
    public Peer Peer { get; } = peer;

    public ReplicaRequest Request { get; } = request;

    /// <summary>The ring from which the replica was chosen; null when the request names none.</summary>
    public HashRing? Ring { get; init; }

    /// <summary>Null = a replica with another version of the <see cref="Ring"/> is not asked again.</summary>
    public Replication? Shared { get; init; }

    /// <summary>The request with the current ring version; null when the key's replicas may have changed.</summary>
    public ReplicaRequest? Renewed => Shared!.Ring is var now && Shared.Settings.HasSameReplicas(now, Ring!)
        ? Request with { Ring = now.Version }
        : null;

    /// <summary>The coordinator's span; null = the request is not traced.</summary>
    public Activity? Span { get; init; }

    /// <summary>Whom to ask on that node; null = its replicas.</summary>
    public IActorRef? Server { get; init; }

    /// <summary>Whether a read waits for the answer.</summary>
    public bool IsOfRead => Request is ReadReplica or WriteReplica { IsWriteBack: true, MustHold: false };

    /// <summary>The size of the value sent to the replica.</summary>
    public int Bytes => Request switch
    {
        WriteReplica write => write.Entry.Value.Length,
        ReplaceReplica replace => replace.Entry.Value.Length,
        _ => 0,
    };

    public IActorRef Target => Server ?? Peer.Replicas;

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

    public ActorBase Produce() => new ReplicaAsk(this);
}
