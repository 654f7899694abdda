using KvHistory;

namespace KvSimulation.Tests.Runs;

/// <summary>
/// What the simulation has found, as what the shrinker left of the run: a seed is another run after any change of the
/// nodes' code, a plan of few operations meets the same fault again.
/// </summary>
public sealed class FoundFaultTests
{
    /// <summary>A write was stamped anew although its first version had been read: a value came back.</summary>
    [SimulatedFact]
    public void Two_writes_and_a_read_beside_a_node_that_hears_nothing()
    {
        PlanElement[] elements =
        [
            new PlannedFault(-9, At(25_776), For: TimeSpan.FromMilliseconds(1_684), new Cut([1, 2], [0], false)),
            Operation(764, At(26_276), client: 5, node: 1, OperationKind.Put, new Quorum(3, 3)),
            Operation(243, At(27_179), client: 1, node: 2, OperationKind.Get, new Quorum(2, 3)),
            Operation(514, At(27_368), client: 3, node: 2, OperationKind.Put, new Quorum(2, 3)),
        ];

        Assert.Empty(SimulationRun.Of(new Plan(new RunOptions { Seed = 33 }, elements)).Objections);
    }

    /// <summary>The journal's timeout was taken for an error without a cause.</summary>
    [SimulatedFact]
    public void A_write_to_a_disk_that_stalls_for_longer_than_the_journal_waits()
    {
        PlanElement[] elements =
        [
            new PlannedFault(-1, At(1_000), For: TimeSpan.FromSeconds(25), new DiskTrouble(0, DiskTroubleKind.Stalls)),
            Operation(1, At(1_100), client: 1, node: 1, OperationKind.Put, new Quorum(2, 3)),
        ];

        Assert.Empty(SimulationRun.Of(new Plan(new RunOptions { Seed = 33 }, elements)).Objections);
    }

    private static TimeSpan At(int milliseconds) => TimeSpan.FromMilliseconds(milliseconds);

    private static PlannedOperation Operation(
        int number, TimeSpan at, int client, int node, OperationKind kind, Quorum quorum) => new(
        number, at, client, node, kind, "hot0", quorum, TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(3), Retries: 0);
}
