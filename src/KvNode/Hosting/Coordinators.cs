using KvHttp.Front;
using KvNode.Ballots;
using KvNode.Ranges;
using KvNode.Requests;
using KvNode.Runtime;
using KvNode.Transactions;

namespace KvNode.Hosting;

/// <summary>Gives each of the front's requests the coordinator of its kind.</summary>
internal sealed class Coordinators : ICoordinators
{
    private readonly Replication _replication;
    private readonly BallotContext _ballots;
    private readonly RangeSource _ranges;
    private readonly TransactionContext _transactions;
    private readonly Action<UnfinishedWrite> _finishByBallot;

    /// <summary>Null until the first request.</summary>
    private volatile RequestParent? _parent;

    public Coordinators(BallotContext ballots, RangeSource ranges, TransactionContext transactions)
    {
        _replication = ballots.Replication;
        _ballots = ballots;
        _ranges = ranges;
        _transactions = transactions;
        _finishByBallot = FinishByBallot;
    }

    /// <summary>The coordinators and transactions that have not ended.</summary>
    public int Count => (_parent?.Count ?? 0) + _transactions.Count;

    /// <inheritdoc cref="RequestParent.Ended"/>
    public Task Ended => _parent?.Ended ?? Task.CompletedTask;

    public void Start(IActorContext front, ClientRequest request, IActorRef replyTo)
    {
        EnsureParent(front);
        replyTo = Recorded(request, replyTo);
        if (request is GetEntity get)
            Spawn(new RunningRead(get, replyTo, _replication));
        else if (request is TransactionRequest transaction)
            _transactions.Start(transaction, replyTo);
        else if (request is ViewRequest view)
            _transactions.Start(view, replyTo);
        else
            Spawn(PrepareWrite(request, replyTo));
    }

    public void Start(IActorContext front, IReadOnlyList<BatchedRequest> requests)
    {
        // Reads stay apart, so that they go on while a stalled disk blocks the stamping of a write.
        List<BatchedRequest> reads = [], writes = [];
        foreach (var one in requests)
            (one.Request is GetEntity ? reads : writes).Add(one);
        StartTogether(front, reads);
        StartTogether(front, writes);
    }

    /// <summary>For the views of followers. Any thread may call it, also while the front refuses requests.</summary>
    public void Start(ViewRequest request, IActorRef replyTo) => _transactions.Start(request, replyTo);

    public void StopAll() => _parent?.Stop();

    public Props OfRange(RangeEntities range, IActorRef replyTo) => range.Listing?.View is null
        ? RangeCoordinator.Props(range, replyTo, _replication, _ranges)
        : ViewPageStream.Props(_transactions, range, replyTo);

    /// <summary>The fronts of several loops may get their first requests at once.</summary>
    private RequestParent EnsureParent(IActorContext front) =>
        _parent ?? Interlocked.CompareExchange(ref _parent, new RequestParent(front), null) ?? _parent!;

    private void StartTogether(IActorContext front, List<BatchedRequest> requests)
    {
        if (requests is [var only])
        {
            Start(front, only.Request, only.ReplyTo);
        }
        else if (requests.Count > 1)
        {
            requests = requests.ConvertAll(one => one with { ReplyTo = Recorded(one.Request, one.ReplyTo) });
            var plan = new BatchPlan(requests, _replication, write => PrepareWrite(write.Request, write.ReplyTo));
            EnsureParent(front).Spawn(Props.CreateBy(plan), held: plan);
        }
    }

    private RunningRequest PrepareWrite(ClientRequest write, IActorRef replyTo) => write.NeedsBallot
        ? new RunningBallots(write, replyTo, _ballots)
        : new RunningWrite(write, replyTo, _replication, _finishByBallot);

    private IActorRef Recorded(ClientRequest request, IActorRef replyTo)
    {
        var settings = _replication.Settings;
        return OutcomeRules.IsOrdinary(request, settings.ReplicasIn(_replication.Ring), settings.Deadline)
            ? _replication.Outcomes.Record(request, replyTo)
            : replyTo;
    }

    private void FinishByBallot(UnfinishedWrite write) =>
        Spawn(new RunningBallots(write.Request, write.ReplyTo, _ballots) { Unfinished = write });

    private void Spawn(RunningRequest running) =>
        _parent!.Spawn(SingleCoordinator.Props(running), running.Request.Memory?.Share());
}
