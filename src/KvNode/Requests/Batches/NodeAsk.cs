using System.Diagnostics;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using KvNode.Replica;
using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>
/// Sends one node the replica requests of a batch, as a <see cref="RequestList"/>: the counterpart of
/// <see cref="ReplicaAsk"/>. Answers that arrive while the coordinator is busy go to it together, but none waits for
/// another.
/// </summary>
internal sealed class NodeAsk(Peer peer, Replication replication) : UntypedActor
{
    private readonly IActorRef _self = Context.Self;

    /// <summary>By their number; null once answered.</summary>
    private readonly List<Call?> _calls = [];

    private readonly Inbox<Replied> _replies = new(Context.Self);
    private List<(int Index, object Answer)>? _answers;
    private bool _isCoordinatorReady = true;

    public static Props Props(Peer peer, Replication replication) =>
        Akka.Actor.Props.CreateBy(new Producer(peer, replication));

    protected override void OnReceive(object message)
    {
        switch (message)
        {
            case Inbox<Replied> replies:
                foreach (var (number, reply) in replies.Take())
                    OnReply(number, reply);
                break;
            case Requests requests:
                Ask(requests.Items);
                break;
            case Abandoned abandoned:
                GiveUp(abandoned.Indexes.Contains);
                break;
            case Ready:
                _isCoordinatorReady = true;
                break;
            default:
                Unhandled(message);
                break;
        }

        if (!_isCoordinatorReady || _answers is null)
            return;
        Context.Parent.Tell(new Answers(_answers), _self);
        _answers = null;
        _isCoordinatorReady = false;
    }

    protected override void PostStop() => GiveUp(static _ => true);

    /// <param name="hasEnded">Takes the position of a client request in the batch.</param>
    private void GiveUp(Func<int, bool> hasEnded)
    {
        var now = Context.System.Scheduler.MonotonicClock;
        for (var number = 0; number < _calls.Count; number++)
        {
            if (_calls[number] is not { } call || !hasEnded(call.Index))
                continue;
            _calls[number] = null;
            if (call.Ask.Request.Deadline <= now && peer != replication.Peers.Self)
                AskOutcomes.CountTimeout(call.Ask, call.Open, replication);
            else
                peer.GivenUp(call.Open);
            call.Span?.Dispose();
        }
    }

    private void Ask(List<(int Index, AskArguments Ask)> asks)
    {
        _calls.EnsureCapacity(_calls.Count + asks.Count);
        var requests = new List<(ReplicaRequest, IActorRef)>(asks.Count);
        foreach (var (index, ask) in asks)
        {
            var open = new PendingRequest(new Asker(_replies, _calls.Count), ask.IsOfRead)
            {
                Kind = ask.Kind,
                Bytes = peer == replication.Peers.Self ? 0 : ask.Bytes,
            };
            var call = new Call(index, ask, open, ask.BeginSpan());
            if (ask.Register(open) is { } refusal)
            {
                Finish(call, refusal);
                continue;
            }

            _calls.Add(call);
            requests.Add((AskArguments.Traced(ask.Request, call.Span), open.Asker));
        }

        if (requests.Count > 0)
            peer.Replicas.Tell(new RequestList(requests), ActorRefs.NoSender);
    }

    private void OnReply(int number, object message)
    {
        if (_calls[number] is not { } call)
            return;
        _calls[number] = null;
        if (message is PeerLost lost)
        {
            Finish(call, new ReplicaFailed(lost.Reason));
            return;
        }

        peer.Answered(call.Open, wasRead: message is Held or Confirmed, isCommit: message is Journaled or Promised);
        Finish(call, (ReplicaReply)message);
    }

    private void Finish(Call call, ReplicaReply reply)
    {
        AskOutcomes.CountReply(call.Ask, reply);
        call.Span?.SetTag("kv.answer", reply.GetType().Name);
        call.Span?.Dispose();
        object answer = reply is OtherRing other
            ? call.Ask.After(other)
            : new ReplicaAnswer(call.Ask.Round, call.Ask.Replica, reply);
        (_answers ??= []).Add((call.Index, answer));
    }

    /// <param name="Items">Each with the position of its client request in the batch.</param>
    internal sealed record Requests(List<(int Index, AskArguments Ask)> Items);

    /// <param name="Items">
    /// Each a <see cref="ReplicaAnswer"/>, or the <see cref="AskArguments"/> with which a <see cref="ReplicaAsk"/> is
    /// to ask again.
    /// </param>
    internal sealed record Answers(List<(int Index, object Answer)> Items);

    /// <summary>The client requests at these positions wait for no more answers.</summary>
    internal sealed record Abandoned(HashSet<int> Indexes);

    /// <summary>The coordinator has counted the last <see cref="Answers"/>.</summary>
    internal sealed record Ready;

    private readonly record struct Call(int Index, AskArguments Ask, PendingRequest Open, Activity? Span);

    private readonly record struct Replied(int Number, object Message);

    /// <summary>A reply does not name its request, so each request has a sender of its own.</summary>
    private sealed class Asker(Inbox<Replied> replies, int number) : ReplyRef
    {
        protected override IActorRef Owner => replies.Owner;

        protected override void OnMessage(object message, IActorRef? sender) =>
            replies.Add(new Replied(number, message));
    }

    private sealed class Producer(Peer peer, Replication replication) : IActorProducer<NodeAsk>
    {
        public ActorBase Produce() => new NodeAsk(peer, replication);
    }
}
