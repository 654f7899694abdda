using System.Diagnostics;
using Akka.Actor;
using KvMessages.Replica;
using KvNode.Peers;
using KvNode.Peers.Health;

namespace KvNode.Requests;

/// <summary>
/// One question to this node's own replica: the local counterpart of <see cref="ReplicaAsk"/>. It is not an actor,
/// because starting and stopping one costs more than the answer.
/// </summary>
internal sealed class OwnAsk : MinimalActorRef
{
    private readonly AskArguments _question;
    private readonly IActorRef _coordinator;
    private readonly PendingRequest _open;
    private readonly Activity? _span;

    public OwnAsk(AskArguments question, IActorRef coordinator)
    {
        _question = question;
        _coordinator = coordinator;
        _open = new PendingRequest(this, question.IsOfRead);
        _span = question.BeginSpan();
    }

    public override ActorPath Path => _coordinator.Path;

    public override IActorRefProvider Provider => ((IInternalActorRef)_coordinator).Provider;

    public void Begin()
    {
        var request = _question.Request;
        if (_question.Peer.TryBegin(_open, out var refusal))
            _question.Target.Tell(_span is null ? request : request with { Trace = _span.Id }, this);
        else
            Finish(new NotAsked(refusal!));
    }

    /// <summary>Nobody waits for the answer any more.</summary>
    public void GiveUp()
    {
        _question.Peer.GivenUp(_open);
        _span?.Dispose();
    }

    protected override void TellInternal(object message, IActorRef? sender)
    {
        if (message is PeerLost lost)
        {
            Finish(new ReplicaFailed(lost.Reason));
            return;
        }

        _question.Peer.Answered(_open, wasRead: message is Held);
        if (message is OtherRing)
            // The coordinator retries through a ReplicaAsk, which has timers.
            _coordinator.Tell(_question, this);
        else
            Finish((ReplicaReply)message);
    }

    private void Finish(ReplicaReply reply)
    {
        _span?.SetTag("kv.answer", reply.GetType().Name);
        _span?.Dispose();
        _coordinator.Tell(new ReplicaAnswer(_question.Round, _question.Replica, reply), this);
    }
}
