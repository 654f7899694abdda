using System.Diagnostics;
using KvNode.Transactions.Rules;

namespace KvNode.Transactions;

/// <summary>Runs each of the node's groups when the <see cref="GroupQueue"/> lets it. Thread-safe.</summary>
internal sealed class TransactionRunner(TransactionContext transactions)
{
    /// <summary>How often the queue is looked at while somebody waits in it.</summary>
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(20);

    private readonly Lock _lock = new();
    private readonly GroupQueue _queue = new(transactions.Node.Limits);
    private bool _isTicking;

    private TimeSpan Now => transactions.Node.System.Scheduler.MonotonicClock;

    /// <param name="mayForward">Whether it follows its rivals to another node, if it meets them while it waits.</param>
    public void Start(TransactionRequest request, IActorRef replyTo, bool mayForward)
    {
        var memory = request.Memory?.Share();
        var transaction = new QueuedTransaction(request, transactions.Node.Limits, Now, reply =>
        {
            memory?.Dispose();
            replyTo.Tell(reply, ActorRefs.NoSender);
        })
        {
            Forward = mayForward ? Forward : null,
        };
        Change(() => _queue.Add(transaction));

        void Forward(TimeSpan left)
        {
            transactions.Forwarder.ForwardOrRun(request with { Timeout = left }, replyTo);
            memory?.Dispose();
        }
    }

    /// <summary>A step has one parent, so the other transactions' spans get a link to the one with the steps.</summary>
    private static Activity? SpanOf(Group group)
    {
        var spans = group.Transactions.Select(transaction => transaction.Request.Span).OfType<Activity>().ToList();
        foreach (var other in spans.Skip(1))
            other.AddLink(new ActivityLink(spans[0].Context));
        return spans.FirstOrDefault();
    }

    /// <param name="change">Runs under the lock, and says whether a group may be able to start.</param>
    private void Change(Func<bool> change)
    {
        List<Group> groups = [];
        List<QueuedTransaction> leaving;
        bool startsTicking;
        var now = Now;
        lock (_lock)
        {
            var followers = _queue.Followers;
            var mayStart = change();
            leaving = mayStart ? _queue.TakeForwarded(now, transactions.Forwarder.HasTarget) : [];
            while (mayStart && _queue.Next(Now) is { } group)
                groups.Add(group);
            // A stopping scheduler runs its last jobs at once, and takes no more.
            startsTicking = _queue.HasWaiters && !_isTicking && !transactions.Actors.IsStopped;
            _isTicking |= startsTicking;
            transactions.CountMore(_queue.Followers - followers);
        }

        leaving.ForEach(transaction => transaction.Forward!(transaction.Until - now));
        groups.ForEach(Run);
        if (startsTicking)
            _ = new TimedReply(transactions.Node.System, Tick, _ => OnTick());
    }

    private void OnTick()
    {
        List<QueuedTransaction> overdue = [];
        Change(() =>
        {
            _isTicking = false;
            overdue = _queue.TakeOverdue(Now);
            return true;
        });
        ReportQueueing(overdue);
        overdue.ForEach(transaction => transaction.AnswerQueuedTooLong(transactions.Steps.Quorum));
    }

    /// <summary>The time since a transaction's arrival includes the attempts that it has lost to its rivals.</summary>
    private void ReportQueueing(List<QueuedTransaction> leaving)
    {
        var now = Now;
        foreach (var transaction in leaving)
            transaction.Request.Trail.ReportBusyKey(now - transaction.Arrival);
    }

    private void Run(Group group)
    {
        var hasLeft = false;
        ReportQueueing(group.Transactions);
        transactions.Metrics.CountGroup(group.Transactions.Count);
        transactions.Run(group.Transactions[0].Request with { Span = SpanOf(group) }, async host =>
        {
            try
            {
                await group.RunAsync(host, Leave);
            }
            finally
            {
                if (!hasLeft)
                {
                    Abandon(group, host.Quorum);
                    Leave();
                }
            }
        });

        void Leave() => Change(() =>
        {
            _queue.Leave(group);
            return hasLeft = true;
        });
    }

    /// <summary>After an exception the transactions may be committed, so none may run again.</summary>
    private static void Abandon(Group group, Quorum quorum)
    {
        foreach (var transaction in group.Transactions.Where(transaction => !transaction.IsAnswered))
        {
            transaction.Answer(new NotEnoughReplicas(
                quorum.Ack, 0, quorum.From, transaction.Writes,
                "the node has failed to run the transaction: see its log"));
        }
    }
}
