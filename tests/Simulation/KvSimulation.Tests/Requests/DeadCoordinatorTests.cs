using KvHistory;

namespace KvSimulation.Tests.Requests;

/// <summary>
/// One of three nodes dies at some moment of a ballot that it coordinates, and stays down. The other two must answer a
/// read and a conditional write of that key.
/// </summary>
public sealed class DeadCoordinatorTests
{
    private const string Key = "mixed";
    private const int Moments = 8;

    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(0.75);

    [SimulatedFact]
    public void A_dead_coordinator_leaves_no_key_blocked()
    {
        var abandoned = 0;
        for (var moment = 1; moment <= Moments; moment++)
        {
            var run = SimulationRun.Of(new Plan(Options(moment), Story(moment * Step)));
            var later = run.History.Operations.Where(operation => operation.Client == 1).ToList();

            Assert.Empty(run.Objections);
            Assert.Equal(2, later.Count);
            Assert.All(later, operation => Assert.True(operation.IsAcknowledged, $"moment {moment}: {operation}"));
            abandoned += run.Reached["lift"] > 0 ? 1 : 0;
        }

        Assert.True(abandoned > 0, "the coordinator never died between its promise and its write");
    }

    private static RunOptions Options(int seed) => new()
    {
        Seed = (ulong)seed,
        Length = TimeSpan.FromSeconds(6),
        Conditions = ConditionUse.Mixed,
        Set = ["kv.cluster.enabled = off"],
    };

    private static PlanElement[] Story(TimeSpan death) =>
    [
        Operation(at: 1, client: 0, node: 0, OperationKind.Put, PlannedCondition.Absent),
        Operation(at: 2, client: 0, node: 0, OperationKind.Put, PlannedCondition.OwnTag),
        new PlannedFault(-1, TimeSpan.FromSeconds(2) + death, TimeSpan.FromMinutes(1), new Crash(0)),
        Operation(at: 4, client: 1, node: 1, OperationKind.Get, PlannedCondition.None),
        Operation(at: 5, client: 1, node: 2, OperationKind.Put, PlannedCondition.OwnTag),
    ];

    private static PlannedOperation Operation(
        int at, int client, int node, OperationKind kind, PlannedCondition condition) => new(
        at, TimeSpan.FromSeconds(at), client, node, kind, Key, Quorum.Majority(3),
        TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), Retries: 0)
        {
            Condition = condition,
        };
}
