using System.Diagnostics;
using KvNode.Peers;
using KvNode.Peers.Breaker;

namespace KvNode.Requests;

/// <summary>
/// One request to this node's own replica: the local counterpart of <see cref="ReplicaAsk"/>. It is not an actor,
/// because starting and stopping one costs more than the answer.
/// </summary>
internal sealed class OwnAsk : ReplyRef
{
    private readonly AskArguments _arguments;
    private readonly IActorRef _coordinator;
    private readonly PendingRequest _open;
    private readonly Activity? _span;

    public OwnAsk(AskArguments arguments, IActorRef coordinator)
    {
        _arguments = arguments;
        _coordinator = coordinator;
        _open = new PendingRequest(this, arguments.IsOfRead) { Kind = arguments.Kind };
        _span = arguments.BeginSpan();
    }

    protected override IActorRef Owner => _coordinator;

    public void Begin()
    {
        if (_arguments.Send(_arguments.Request, _open, _span) is { } refusal)
            Finish(refusal);
    }

    /// <summary>Nobody waits for the answer any more.</summary>
    public void GiveUp()
    {
        _arguments.Peer.GivenUp(_open);
        _span?.Dispose();
    }

    protected override void OnMessage(object message, IActorRef? sender)
    {
        if (message is PeerLost lost)
        {
            Finish(new ReplicaFailed(lost.Reason));
            return;
        }

        _arguments.Peer.Answered(_open, wasRead: message is Held, isCommit: message is Journaled or Promised);
        if (message is OtherRing)
            // The coordinator retries through a ReplicaAsk, which has timers.
            _coordinator.Tell(_arguments, this);
        else
            Finish((ReplicaReply)message);
    }

    private void Finish(ReplicaReply reply)
    {
        _span?.SetTag("kv.answer", reply.GetType().Name);
        _span?.Dispose();
        // Even a stopped actor keeps its last sender, and this one holds the value of a write.
        _coordinator.Tell(new ReplicaAnswer(_arguments.Round, _arguments.Replica, reply), ActorRefs.NoSender);
    }
}
