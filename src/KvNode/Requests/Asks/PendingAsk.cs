using System.Diagnostics;
using System.Diagnostics.CodeAnalysis;
using KvNode.Peers;
using KvNode.Peers.Breaker;

namespace KvNode.Requests;

/// <summary>
/// The record of one request to a replica, from its start to its end: its registration at the <see cref="Peer"/>, the
/// counts for that peer's health, and its span. A <see cref="ReplicaAsk"/>, an <see cref="OwnAsk"/> or a
/// <see cref="NodeAsk"/> carries the messages.
/// </summary>
internal readonly struct PendingAsk
{
    public const string NoAnswer = "no answer by the deadline";

    private readonly PendingRequest _open;
    private readonly Activity? _span;

    /// <param name="asker">Gets the reply, or <see cref="PeerLost"/>.</param>
    public PendingAsk(AskArguments arguments, IActorRef asker)
    {
        Arguments = arguments;
        _open = new PendingRequest(asker, arguments.IsOfRead)
        {
            Kind = arguments.Kind,
            Bytes = arguments.IsOwn ? 0 : arguments.Bytes,
            IsPoll = arguments.Request is ReadChanges,
        };
        _span = Spans.BeginUnder(arguments.Span, "kv.ask", ActivityKind.Client);
        _span?.SetTag("server.address", arguments.Peer.Member.Address);
    }

    public AskArguments Arguments { get; }

    private Peer Peer => Arguments.Peer;

    private BackgroundCounter? BackgroundCounter => Arguments.Request switch
    {
        ScanPage => Peer.Counters[BackgroundWork.Listings],
        ReadChanges => Peer.Counters[BackgroundWork.Watches],
        _ => null,
    };

    /// <summary>Null for background work, and for a promise, which waits for other clients of its key.</summary>
    private OutcomeCounter? ClientCounter => Arguments.Client is null ? null : Arguments.Request switch
    {
        ReadReplica => Peer.Counters.Reads,
        PrepareReplica => null,
        _ => Peer.Counters.Writes,
    };

    /// <param name="request">That of the arguments, or the <see cref="AskArguments.Renewed"/> one.</param>
    public bool TrySend(ReplicaRequest request, [NotNullWhen(false)] out NotAsked? refusal)
    {
        if (!TryRegister(out refusal))
            return false;
        (Arguments.Server ?? Peer.Replicas).Tell(Traced(request), _open.Asker);
        return true;
    }

    /// <summary>Must precede the sending, so that the asker is told if the peer is lost in between.</summary>
    public bool TryRegister([NotNullWhen(false)] out NotAsked? refusal)
    {
        var isOpen = Peer.TryBegin(_open, out var reason);
        // A slow peer is spared only the writes that can do without it.
        if (!isOpen && _open.Kind.Writes() && !_open.IsPoll && Arguments.IsNeeded())
            isOpen = Peer.TryBegin(_open, out reason, isNeeded: true);
        refusal = isOpen ? null : new NotAsked(reason!);
        return isOpen;
    }

    public ReplicaRequest Traced(ReplicaRequest request) =>
        _span is null ? request : request with { Trace = _span.Id };

    /// <summary>Ends the registration. After <see cref="OtherRing"/> the request may be sent again.</summary>
    /// <param name="message">What the asker has got: a <see cref="ReplicaReply"/> or <see cref="PeerLost"/>.</param>
    public ReplicaReply Take(object message)
    {
        if (message is PeerLost lost)
            return new ReplicaFailed(lost.Reason);
        Peer.Answered(_open, wasRead: message is Held or Confirmed, isCommit: message is Journaled or Promised);
        return (ReplicaReply)message;
    }

    /// <summary>Counts the final reply, and ends the span.</summary>
    public ReplicaAnswer Finish(ReplicaReply reply)
    {
        Count(reply);
        _span?.SetTag("kv.answer", reply.GetType().Name);
        _span?.Dispose();
        return new ReplicaAnswer(Arguments.Round, Arguments.Replica, reply);
    }

    /// <summary>Nobody waits for the reply any more. It does no harm after <see cref="Finish"/>.</summary>
    /// <param name="clock">The clock of the request's deadline.</param>
    public void GiveUp(ITimeProvider clock)
    {
        // This node has no breaker for itself: no probe would ever close it.
        var isJudged = _open.IsOpen && !Arguments.IsOwn;
        if (isJudged && Arguments.Replication is { } replication && Arguments.Request.Deadline <= clock.MonotonicClock)
            CountTimeout(replication);
        else
            Peer.GivenUp(_open);
        _span?.Dispose();
    }

    private void Count(ReplicaReply reply)
    {
        if (reply is ReplicaFailed { Kind: FailureKind.OutOfMemory })
            Arguments.Replication?.Outcomes.NoteHeavyLoad();
        if (reply is not (NotAsked or OtherRing))
            BackgroundCounter?.Add(reply);
        // Its own values fill no link, and this node is judged by its answers to clients.
        if (Arguments.IsOwn)
            return;
        if (_open.Bytes > OutcomeRules.LargeValue || reply is Held { Entry.Value.Length: > OutcomeRules.LargeValue })
            Arguments.Replication?.Outcomes.NoteHeavyLoad();
        if (reply is ReplicaFailed { Kind: FailureKind.Unspecified } failed)
            ClientCounter?.AddFailure(Arguments.Request.Key, failed.Reason);
        else if (reply is not (ReplicaFailed or NotAsked or OtherRing))
            ClientCounter?.AddSuccess();
    }

    /// <summary>Tells the peer's circuit breaker too.</summary>
    private void CountTimeout(Replication replication)
    {
        var settings = replication.Settings;
        Peer.TimedOut(_open, settings.SlowAfter);
        BackgroundCounter?.AddFailure(NoAnswer);
        // A large value may be late on a healthy link.
        if (Arguments.Bytes > OutcomeRules.LargeValue)
            replication.Outcomes.NoteHeavyLoad();
        // The peer is at fault only if it had the usual time.
        else if (Arguments.Client is { } client && OutcomeRules.HasUsualTime(client, settings.Deadline)
            && replication.Time.GetElapsedTime(_open.StartedAt) >= settings.SlowAfter)
            ClientCounter?.AddFailure(Arguments.Request.Key, NoAnswer);
    }
}
