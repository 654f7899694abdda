using System.Diagnostics;
using KvMessages.Sampling;

namespace KvNode.Requests;

/// <summary>
/// Connects the core of a read, a write or ballots to the node, and to the <see cref="ICoordinator"/> in which it runs,
/// alone or in a batch. Any thread may create it; from <see cref="Start"/> on it belongs to the coordinator.
/// </summary>
internal abstract class RunningRequest(ClientRequest request, IActorRef replyTo, Replication replication)
{
    private ReplyGuard _reply;
    private StoreWaits _waits;

    /// <summary>When the request began, or got its last message.</summary>
    private TimeSpan _waitsSince;

    public ClientRequest Request { get; } = request;

    public Replication Replication { get; } = replication;

    public abstract bool IsDone { get; }

    /// <summary>By the clock of <see cref="ReplicaRequest.Deadline"/>.</summary>
    public TimeSpan Now => Coordinator.Now;

    protected IActorRef ReplyTo { get; } = replyTo;

    protected ICoordinator Coordinator
    {
        get => field ?? throw new InvalidOperationException("the request has not started");
        private set;
    }

    /// <summary>Null = the request is not traced.</summary>
    protected Activity? Span { get; private set; }

    protected abstract string SpanName { get; }

    /// <summary>What the core waits for between two messages.</summary>
    protected abstract Awaiting Awaits { get; }

    /// <summary>The replicas, by the positions of their answers.</summary>
    protected abstract IReadOnlyList<IReplicaNode> Replicas { get; }

    /// <summary>Whoever asks a replica adds it, so that a slow request can name those that it has waited for.</summary>
    protected ReplicaSet Unanswered { get; set; }

    public void Start(ICoordinator coordinator)
    {
        Coordinator = coordinator;
        _waitsSince = coordinator.Until - Request.Timeout;
        Span = Spans.BeginUnder(Request.Span, SpanName, ActivityKind.Internal);
        Begin();
    }

    /// <returns>False for a message that it does not know.</returns>
    public bool Receive(object message)
    {
        if (Request.Trail.Trail is not null && !_reply.IsAnswered)
            CountWait(endedBy: message);
        if (message is not AskArguments again)
            return PassToCore(message);
        Coordinator.Asks.AskByActor(again);
        return true;
    }

    /// <summary>Call it once after the start: when the request is done, or is abandoned at any stage.</summary>
    public virtual void End()
    {
        Coordinator.Asks.GiveUp();
        Span?.Dispose();
    }

    protected abstract void Begin();

    /// <inheritdoc cref="Receive"/>
    protected abstract bool PassToCore(object message);

    /// <inheritdoc cref="ReplyGuard.MarkAnswered"/>
    protected void MarkAnswered()
    {
        _reply.MarkAnswered();
        Request.Trail.Report(Request.IsStep || Request.Key.IsHidden ? null : Request.Key, _waits, Replicas);
    }

    private void CountWait(object endedBy)
    {
        var now = Coordinator.ReceivedAt;
        var awaited = Awaits;
        if (awaited == Awaiting.Replicas)
            _waits.AddSilence(now - _waitsSince, Unanswered);
        else if (awaited == Awaiting.BusyKey)
            _waits.BusyKey += now - _waitsSince;
        _waitsSince = now;
        if (endedBy is ReplicaAnswer answer)
            Unanswered = Unanswered.Without(answer.Replica);
    }

    protected enum Awaiting
    {
        Replicas,
        BusyKey,
        Other,
    }
}
