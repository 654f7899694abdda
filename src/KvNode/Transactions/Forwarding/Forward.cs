using System.Diagnostics;
using KvNode.Peers;
using KvNode.Peers.Breaker;
using KvNode.Requests;

namespace KvNode.Transactions.Forwarding;

/// <summary>
/// One transaction that its origin has sent to a target. It ends with the first of three: the answer, the loss of the
/// peer, and the deadline. Thread-safe.
/// </summary>
internal sealed class Forward : ReplyRef
{
    private readonly Forwarder _forwarder;
    private readonly Peer _target;
    private readonly TransactionRequest _request;
    private readonly IActorRef _client;
    private readonly TimeSpan _until;
    private readonly PendingRequest _open;
    private Activity? _span;
    private ICancelable? _timer;
    private bool _hasEnded;

    public Forward(Forwarder forwarder, Peer target, TransactionRequest request, IActorRef client)
    {
        _forwarder = forwarder;
        _target = target;
        _request = request;
        _client = client;
        _until = forwarder.Now + request.Timeout;
        _open = new PendingRequest(this) { IsPoll = true };
    }

    protected override IActorRef Owner => _client;

    private TransactionContext Transactions => _forwarder.Transactions;

    /// <returns>False if nothing was sent, since the target is down by now.</returns>
    public bool TrySend(ForwardTransaction message)
    {
        _span = Spans.BeginUnder(_request.Span, "kv.forward", ActivityKind.Client);
        _span?.SetTag("server.address", _target.Member.Address);
        if (!_target.TryBegin(_open, out _))
        {
            _span?.Dispose();
            return false;
        }

        _timer = Transactions.Node.System.Scheduler.ScheduleTellOnceCancelable(
            _request.Timeout, this, Deadline.Passed, ActorRefs.NoSender);
        _target.Replicas.Tell(message with { Deadline = _until, Trace = _span?.Id }, this);
        return true;
    }

    protected override void OnMessage(object message, IActorRef? sender)
    {
        if (Interlocked.Exchange(ref _hasEnded, value: true))
            return;
        _timer?.Cancel();
        _target.GivenUp(_open);
        _span?.Dispose();

        var answer = message as ForwardAnswered;
        var left = message is Deadline ? TimeSpan.Zero : _until - _forwarder.Now;
        var runsHere = ForwardRules.RunsAtOrigin(_request, answer, left);
        Transactions.Metrics.Forwards.Count(isLost: answer is null, runsHere);
        if (runsHere)
            _forwarder.RunOwn(_request with { Timeout = left }, _client);
        else
            _client.Tell(answer?.Reply is { } reply ? Take(reply, answer.Contested) : FailureOf(message), this);
    }

    private ClientReply Take(ClientReply reply, IReadOnlyList<int> contested)
    {
        foreach (var index in contested)
            _forwarder.NoteRival(_request.Operations[index].Key);
        // The client's next write through this node must be stamped above, as if the transaction had run here.
        foreach (var entry in (reply as Committed)?.Results.OfType<Entry>() ?? [])
            Transactions.Ballots.Replication.WriteClock.Observe(entry.Version);
        return reply is NotEnoughReplicas failed ? failed with { Detail = Explain(failed.Detail) } : reply;
    }

    private NotEnoughReplicas FailureOf(object message)
    {
        var (needed, from) = Transactions.Steps.Quorum;
        var reason = message switch
        {
            PeerLost lost => lost.Reason,
            ReplicaFailed failed => failed.Reason,
            _ => Deadline.Explain(_request.Timeout),
        };
        var isUnknown = _request.Writes && message is not ForwardAnswered;
        return new NotEnoughReplicas(needed, 0, from, isUnknown, Explain(reason));
    }

    private string Explain(string reason) => $"forwarded to {_target.Member.Address}: {reason}";
}
