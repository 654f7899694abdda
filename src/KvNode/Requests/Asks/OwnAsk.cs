namespace KvNode.Requests;

/// <summary>
/// One request to this node's own replica: the local counterpart of <see cref="ReplicaAsk"/>. It is not an actor,
/// because starting and stopping one costs more than the answer.
/// </summary>
internal sealed class OwnAsk : ReplyRef
{
    private readonly IActorRef _coordinator;
    private readonly PendingAsk _ask;

    public OwnAsk(AskArguments arguments, IActorRef coordinator)
    {
        _coordinator = coordinator;
        _ask = new PendingAsk(arguments, this);
    }

    protected override IActorRef Owner => _coordinator;

    public void Begin()
    {
        if (!_ask.TrySend(_ask.Arguments.Request, out var refusal))
            Finish(refusal);
    }

    /// <inheritdoc cref="PendingAsk.GiveUp"/>
    public void GiveUp(ITimeProvider clock) => _ask.GiveUp(clock);

    protected override void OnMessage(object message, IActorRef? sender)
    {
        var reply = _ask.Take(message);
        if (reply is OtherRing)
            // The coordinator retries through a ReplicaAsk, which has timers.
            _coordinator.Tell(_ask.Arguments, this);
        else
            Finish(reply);
    }

    /// <summary>Names no sender: even a stopped actor keeps its last one, and this holds a write's value.</summary>
    private void Finish(ReplicaReply reply) => _coordinator.Tell(_ask.Finish(reply), ActorRefs.NoSender);
}
