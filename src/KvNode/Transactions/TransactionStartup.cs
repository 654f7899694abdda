using KvNode.Ballots;
using KvNode.Lifecycle;
using KvNode.Membership;
using KvNode.Ranges;
using KvNode.Transactions.Forwarding;

namespace KvNode.Transactions;

/// <summary>Starts what transactions need, and registers the resolver for requests that meet an intent.</summary>
internal static class TransactionStartup
{
    private static readonly TimeSpan StopTimeout = TimeSpan.FromSeconds(2);

    public static TransactionContext Start(
        NodeContext node, BallotContext ballots, RangeSource ranges, RingGrace grace, TimeSpan sweepInterval,
        TimeSpan drainTimeout)
    {
        var transactions = new TransactionContext(node, ballots, ranges, grace);
        ballots.Replication.Intents = transactions;
        var target = new ForwardTarget(transactions);
        ballots.Replication.Peers.ForwardTarget = target;
        node.Stop.Add(
            StopPhase.Drain, "forwarded transactions", drainTimeout,
            () => target.DrainAsync().WaitAsync(drainTimeout, node.Time));
        var finisher =
            node.System.ActorOf(Props.Create(() => new Finisher(transactions, sweepInterval)), Finisher.Name);
        node.Stop.Add(
            StopPhase.EndRequests, "transactions", StopTimeout, () => End().WaitAsync(StopTimeout, node.Time));
        return transactions;

        async Task End()
        {
            await finisher.GracefulStop(StopTimeout);
            await transactions.Actors.Ended;
        }
    }
}
