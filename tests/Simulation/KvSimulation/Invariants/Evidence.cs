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
        var calls = history.Entries.OfType<RecordedCall>().ToList();
        var majorities = new Majorities(ledger, quorums);
        var verdicts = new VerdictChecker(ledger, majorities, reached);
        var refusals = new RefusalChecker(ledger, majorities, reached);
        var outcomes = new OutcomeChecker(ledger, majorities, reached, copies);
        return
        [
            .. keys.OfReads(operations), .. keys.OfWrites(operations), .. keys.OfDecisions(operations),
            .. attempts.OfRestamps(operations), .. attempts.OfBallots(),
            .. new BasisChecker(ledger, reached).Objections(),
            .. verdicts.OfDead(operations), .. verdicts.OfApplied(operations),
            .. refusals.OfKeys(operations), .. refusals.OfTransactions(calls, copies),
            .. outcomes.OfSettling(), .. outcomes.OfReopening(), .. outcomes.OfCommits(), .. outcomes.OfAnswers(calls),
            .. new TransactionReadChecker(ledger, quorums, reached, copies).Of(calls),
            .. new PageChecker(ledger, quorums, reached).Objections(),
        ];
    }
}
