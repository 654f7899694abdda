using KvNode.Peers;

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

    private readonly PendingAsk _ask;
    private int _retries;
    private ICancelable? _again;

    internal ReplicaAsk(AskArguments arguments) => _ask = new PendingAsk(arguments, Self);

    private AskArguments Arguments => _ask.Arguments;

    public static Props Props(AskArguments arguments) => Akka.Actor.Props.CreateBy(arguments);

    protected override void PreStart()
    {
        if (Arguments.TurnedAway is { } other)
            OnOtherRing(other);
        else
            Ask(Arguments.Request);
    }

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            // A duplicate reply: a second retry would open the request twice.
            case OtherRing when _again is not null:
                break;
            case OtherRing other:
                _ask.Take(other);
                OnOtherRing(other);
                break;
            case ReplicaReply or PeerLost:
                Finish(_ask.Take(message));
                break;
            case AskAgain when Arguments.Renewed is { } request:
                _again = null;
                Ask(request);
                break;
            case AskAgain:
                Finish(NotAsked.Moved);
                break;
            default:
                Unhandled(message);
                break;
        }
    }

    protected override void PostStop()
    {
        _again?.Cancel();
        _ask.GiveUp(Context.System.Scheduler);
    }

    private void Ask(ReplicaRequest request)
    {
        if (!_ask.TrySend(request, out var refusal))
            Finish(refusal);
    }

    /// <summary>Schedules a retry; meanwhile the two nodes exchange their ring states.</summary>
    private void OnOtherRing(OtherRing other)
    {
        if (Arguments.Ring is not { } ring || IsForeign(other, ring))
        {
            Finish(new NotAsked("the node belongs to another ring, see docs/operate/troubleshoot.md"));
            return;
        }

        if (Arguments.Replication is not { } replication)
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
        Context.Parent.Tell(_ask.Finish(reply), Self);
        Context.Stop(Self);
    }

    private sealed record AskAgain;
}
