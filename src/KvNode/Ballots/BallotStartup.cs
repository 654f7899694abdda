using KvNode.Lifecycle;
using KvNode.Replica;
using KvNode.Requests;

namespace KvNode.Ballots;

/// <summary>
/// Starts what conditional writes need. Read <see cref="ConditionalWrite"/> next, then <see cref="BallotQuorum"/>.
/// </summary>
internal static class BallotStartup
{
    /// <param name="isWhole">See <see cref="BallotContext.IsWhole"/>.</param>
    public static BallotContext Start(
        NodeContext node, BallotSettings settings, Replication replication, LocalReplica store, IActorRef gossiper,
        IActorRef replicas, Func<HashRing, int, bool> isWhole)
    {
        var metrics = new BallotMetrics(node.Meter, store.Promises);
        var ballots = new BallotContext(replication, settings, metrics, store.State, store.Promises, gossiper)
        {
            Claims = store.Claims,
            IsWhole = isWhole,
        };
        node.System.ActorOf(Props.Create(() => new PromiseCloser(ballots, replicas)), PromiseCloser.Name);
        return ballots;
    }
}
