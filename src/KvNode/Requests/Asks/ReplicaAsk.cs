using System.Diagnostics;
using KvNode.Peers;
using KvNode.Peers.Breaker;

namespace KvNode.Requests;

/// <summary>
/// Sends one replica one request, and its parent one answer: the reply, or why there is none. It has no timeout:
/// the coordinator stops it at the deadline, and the <see cref="Peer"/> tells it when the node is lost. If the replica
/// has another ring version, it asks again after a pause.
/// </summary>
internal sealed class ReplicaAsk : UntypedActor
{
    /// <summary>Saving a ring takes two syncs. A longer pause would spend the time that the request has left.</summary>
    private const int MaxDoublings = 4;

    private readonly AskArguments _arguments;
    private readonly PendingRequest _open;
    private readonly Activity? _span;
    private int _retries;
    private ICancelable? _again;

    internal ReplicaAsk(AskArguments arguments)
    {
        _arguments = arguments;
        _open = new PendingRequest(Self, arguments.IsOfRead)
        {
            Kind = arguments.Kind,
            Bytes = arguments.Bytes,
            IsPoll = arguments.Request is ReadChanges,
        };
        _span = arguments.BeginSpan();
    }

    private bool IsOverdue => _arguments.Request.Deadline <= Context.System.Scheduler.MonotonicClock;

    public static Props Props(AskArguments arguments) => Akka.Actor.Props.CreateBy(arguments);

    protected override void PreStart()
    {
        if (_arguments.TurnedAway is { } other)
            OnOtherRing(other);
        else
            Ask(_arguments.Request);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            // A duplicate reply: a second retry would open the request twice.
            case OtherRing when _again is not null:
                break;
            case OtherRing other:
                _arguments.Peer.Answered(_open, wasRead: false);
                OnOtherRing(other);
                break;
            case ReplicaReply reply:
                _arguments.Peer.Answered(
                    _open, wasRead: reply is Held or Confirmed, isCommit: reply is Journaled or Promised);
                Finish(reply);
                break;
            case AskAgain when _arguments.Renewed is { } request:
                _again = null;
                Ask(request);
                break;
            case AskAgain:
                Finish(NotAsked.Moved);
                break;
            case PeerLost lost:
                Finish(new ReplicaFailed(lost.Reason));
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop()
    {
        _again?.Cancel();
        // This node has no breaker for itself: no probe would ever close it.
        if (_open.IsOpen && _arguments.Replication is { } replication && IsOverdue
            && _arguments.Peer != replication.Peers.Self)
            AskOutcomes.CountTimeout(_arguments, _open, replication);
        else
            _arguments.Peer.GivenUp(_open);
        _span?.Dispose();
    }

    private void Ask(ReplicaRequest request)
    {
        if (_arguments.Send(request, _open, _span) is { } refusal)
            Finish(refusal);
    }

    /// <summary>Schedules a retry; meanwhile the two nodes exchange their ring states.</summary>
    private void OnOtherRing(OtherRing other)
    {
        if (_arguments.Ring is not { } ring || IsForeign(other, ring))
        {
            Finish(new NotAsked("the node belongs to another ring, see docs/operate/troubleshoot.md"));
            return;
        }

        if (_arguments.Replication is not { } replication)
        {
            Finish(new NotAsked("the node has a different version of the ring"));
            return;
        }

        var pause = replication.Settings.AskAgainAfter * (1 << Math.Min(_retries++, MaxDoublings));
        _again = Context.System.Scheduler.ScheduleTellOnceCancelable(pause, Self, new AskAgain(), ActorRefs.NoSender);
    }

    /// <summary>A node without an identity may just not have heard it yet.</summary>
    private static bool IsForeign(OtherRing other, HashRing ring) => other.Id != ring.Id
        || (other.Identity != 0 && ring.State is { Identity: not 0 and var identity } && other.Identity != identity);

    private void Finish(ReplicaReply reply)
    {
        AskOutcomes.CountReply(_arguments, reply);
        _span?.SetTag("kv.answer", reply.GetType().Name);
        Context.Parent.Tell(new ReplicaAnswer(_arguments.Round, _arguments.Replica, reply), Self);
        Context.Stop(Self);
    }

    private sealed record AskAgain;
}
