using KvNode.Peers;
using KvNode.Replica;
using KvNode.Runtime;

namespace KvNode.Requests;

/// <summary>
/// Sends one node the replica requests of a batch, as a <see cref="RequestList"/>: the counterpart of
/// <see cref="ReplicaAsk"/>. Answers that arrive while the coordinator is busy go to it together, but none waits for
/// another.
/// </summary>
internal sealed class NodeAsk(Peer peer) : UntypedActor
{
    private readonly IActorRef _self = Context.Self;

    /// <summary>By their number; null once answered.</summary>
    private readonly List<Call?> _calls = [];

    private readonly Inbox<Replied> _replies = new(Context.Self);
    private List<(int Index, object Answer)>? _answers;
    private bool _isCoordinatorReady = true;

    public static Props Props(Peer peer) => Akka.Actor.Props.CreateBy(new Producer(peer));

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
        for (var number = 0; number < _calls.Count; number++)
        {
            if (_calls[number] is not { } call || !hasEnded(call.Index))
                continue;
            _calls[number] = null;
            call.Ask.GiveUp(Context.System.Scheduler);
        }
    }

    private void Ask(List<(int Index, AskArguments Ask)> asks)
    {
        _calls.EnsureCapacity(_calls.Count + asks.Count);
        var requests = new List<(ReplicaRequest, IActorRef)>(asks.Count);
        foreach (var (index, arguments) in asks)
        {
            var asker = new Asker(_replies, _calls.Count);
            var call = new Call(index, new PendingAsk(arguments, asker));
            if (!call.Ask.TryRegister(out var refusal))
            {
                Finish(call, refusal);
                continue;
            }

            _calls.Add(call);
            requests.Add((call.Ask.Traced(arguments.Request), asker));
        }

        if (requests.Count > 0)
            peer.Replicas.Tell(new RequestList(requests), ActorRefs.NoSender);
    }

    private void OnReply(int number, object message)
    {
        if (_calls[number] is not { } call)
            return;
        _calls[number] = null;
        Finish(call, call.Ask.Take(message));
    }

    private void Finish(Call call, ReplicaReply reply)
    {
        var answer = call.Ask.Finish(reply);
        (_answers ??= []).Add((call.Index, reply is OtherRing other ? call.Ask.Arguments.After(other) : answer));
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

    private readonly record struct Call(int Index, PendingAsk Ask);

    private readonly record struct Replied(int Number, object Message);

    /// <summary>A reply does not name its request, so each request has a sender of its own.</summary>
    private sealed class Asker(Inbox<Replied> replies, int number) : ReplyRef
    {
        protected override IActorRef Owner => replies.Owner;

        protected override void OnMessage(object message, IActorRef? sender) =>
            replies.Add(new Replied(number, message));
    }

    private sealed class Producer(Peer peer) : IActorProducer<NodeAsk>
    {
        public ActorBase Produce() => new NodeAsk(peer);
    }
}
