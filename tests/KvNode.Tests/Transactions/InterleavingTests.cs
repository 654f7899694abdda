using KvHistory.Transactions;

namespace KvNode.Tests.Transactions;

public sealed class InterleavingTests
{
    private const int Seeds = 200;

    [Fact]
    public void Random_transactions_gets_and_plain_writes_are_strictly_serializable()
    {
        var (committed, sharedGroups, pivots) = (0, 0, 0);
        for (var seed = 0; seed < Seeds; seed++)
        {
            var run = new RandomRun(seed);
            var history = run.Run();

            var objections = TransactionChecker.Objections(history);

            if (objections.Count > 0)
                Assert.Fail($"seed {seed}: {string.Join('\n', objections)}\n{string.Join('\n', history)}");
            Assert.True(history[^1].IsAcknowledged, $"seed {seed}: keys hang after the faults: {history[^1]}");
            committed += history.Count(call => call.Kind == CallKind.Transaction && call.IsAcknowledged && call.Writes);
            sharedGroups += run.SharedGroups;
            pivots += run.Pivots;
        }

        Assert.True(committed > 2 * Seeds, $"only {committed} transactions have committed");
        Assert.True(sharedGroups > Seeds, $"only {sharedGroups} groups had several transactions");
        Assert.True(pivots > Seeds / 2, $"only {pivots} groups had a pivot");
    }
}
