using System.Diagnostics;
using Akka.Actor;
using KvMessages.Replica;
using KvNode.Peers;
using KvNode.Peers.Health;

namespace KvNode.Requests;

/// <summary>
/// One question to one replica: one answer to the parent, which is the replica's, or says why there is none. Has no
/// timer for that: the coordinator stops it at the deadline, and the peer's health tells it when no answer can come any
/// more. A replica that works with another ring is asked again a little later: that is no answer.
/// </summary>
internal sealed class ReplicaAsk : UntypedActor
{
    private readonly ReplicaQuestion _question;
    private readonly OpenQuestion _open;
    private readonly Activity? _span;
    private TimeSpan _pause;
    private ICancelable? _again;

    internal ReplicaAsk(ReplicaQuestion question)
    {
        _question = question;
        _open = new OpenQuestion(Self, question.IsOfRead) { Bytes = question.Bytes };
        _span = question.BeginSpan();
    }

    public static Props Props(ReplicaQuestion question) => Akka.Actor.Props.CreateBy(question);

    protected override void PreStart() => Ask(_question.Request);

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            // Delivered twice: one question is never open twice.
            case OtherRing when _again is not null:
                break;
            case OtherRing other:
                _question.Peer.Answered(_open, wasRead: false);
                OnOtherRing(other);
                break;
            case ReplicaReply reply:
                _question.Peer.Answered(_open, wasRead: reply is Held);
                Finish(reply);
                break;
            case AskAgain when _question.Renewed is { } request:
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
        _question.Peer.GivenUp(_open);
        _span?.Dispose();
    }

    private void Ask(ReplicaRequest request)
    {
        // The question is open before it is sent: a peer that is lost meanwhile is known to be.
        if (_question.Peer.TryBegin(_open, out var refusal))
            _question.Target.Tell(_span is null ? request : request with { Trace = _span.Id }, Self);
        else
            Finish(new NotAsked(refusal!));
    }

    /// <summary>The two nodes exchange what they know of the ring meanwhile.</summary>
    private void OnOtherRing(OtherRing other)
    {
        if (_question is not { Ring: { } ring, Shared: { } shared } || other.Id != ring.Id)
        {
            Finish(new NotAsked("belongs to another ring, see docs/ring.md"));
            return;
        }

        _pause = _pause == TimeSpan.Zero ? shared.Settings.AskAgainAfter : 2 * _pause;
        _again = Context.System.Scheduler.ScheduleTellOnceCancelable(_pause, Self, AskAgain.Instance, Self);
    }

    private void Finish(ReplicaReply reply)
    {
        _span?.SetTag("kv.answer", reply.GetType().Name);
        Context.Parent.Tell(new ReplicaAnswer(_question.Round, _question.Replica, reply), Self);
        Context.Stop(Self);
    }

    private sealed class AskAgain : INoSerializationVerificationNeeded
    {
        public static readonly AskAgain Instance = new();
    }
}
