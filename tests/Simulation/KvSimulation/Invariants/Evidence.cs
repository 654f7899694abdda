using KvHistory;
using KvHistory.Transactions;

namespace KvSimulation.Invariants;

/// <summary>Runs the checkers that compare the coordinators' decisions with the <see cref="RingLedger"/>.</summary>
internal static class Evidence
{
    /// <param name="copies">Of each key of a transaction.</param>
    public static IEnumerable<string> Objections(Cluster cluster, Quorums quorums, History history, int copies)
    {
        var (ledger, reached, operations) = (cluster.Ledger, cluster.Reached, history.Operations);
        var keys = new QuorumChecker(ledger, quorums, reached);
        var attempts = new AttemptChecker(ledger, quorums, reached);
        return
        [
            .. keys.OfReads(operations), .. keys.OfWrites(operations), .. keys.OfDecisions(operations),
            .. attempts.OfRestamps(operations), .. attempts.OfBallots(),
            .. new TransactionReadChecker(ledger, quorums, reached, copies).Of(history.Entries.OfType<RecordedCall>()),
            .. new PageChecker(ledger, quorums, reached).Objections(),
        ];
    }
}
