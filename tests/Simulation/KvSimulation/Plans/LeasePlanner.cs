using KvHistory;

namespace KvSimulation.Plans;

/// <summary>
/// Draws a client that keeps renewing a lease, with the shortest deadlines that fit. Now and then a crowd tries to take
/// the lease through all nodes. It is never released, so they must not hold up the holder.
/// </summary>
internal sealed class LeasePlanner(RunOptions options) : OperationPlanner(options, "held lease", FirstNumber, rate: 1)
{
    public const int Clients = 8;

    private const int FirstNumber = 7_000_000;

    /// <summary>Of each waiter in a crowd.</summary>
    private const int Tries = 8;

    public override IEnumerable<PlannedOperation> Plan()
    {
        var (number, holder) = (FirstNumber, Options.AllClients - Clients);
        for (var at = TimeSpan.Zero; at < Options.Length; at += NextPause())
        {
            yield return Try(number++, at, holder) with { Condition = PlannedCondition.OwnTag };
            if (at < Options.Latencies.Recovery || !Chance.Chance(0.2))
                continue;
            for (var node = 0; node < Math.Min(Options.Nodes, Clients - 1); node++)
                yield return Try(number++, at, holder + 1 + node) with { Node = node, Retries = Tries - 1 };
        }
    }

    private PlannedOperation Try(int number, TimeSpan at, int client)
    {
        var timeout = Options.Latencies.Deadline(Latencies.BallotRounds, hasFault: Chance.Chance(0.6));
        return new PlannedOperation(
            number, at, client, Chance.Next(Options.Nodes), OperationKind.Put, "held", Quorum.Majority(Options.Copies),
            timeout, Patience: 2 * timeout, Retries: 0)
        {
            Condition = PlannedCondition.Absent,
            UsesDefaults = true,
        };
    }
}
