using KvHistory;

namespace KvSimulation.Tests.Admission;

/// <summary>Writes that wait for slow disks fill a node's admission window.</summary>
public sealed class LaggardTests
{
    [SimulatedFact]
    public void Writes_to_all_replicas_beside_a_slow_disk_cost_others_no_turn() => AssertProgress(seed: 2, disks: 1);

    [SimulatedFact]
    public void Writes_with_a_slow_majority_cost_others_no_turn() => AssertProgress(seed: 4, disks: 2);

    [SimulatedFact]
    public void Ballots_with_a_slow_majority_cost_others_no_turn() => AssertProgress(seed: 3, disks: 2);

    private static void AssertProgress(ulong seed, int disks)
    {
        var run = SimulationRun.Of(LaggardProfile.Of(seed, disks));

        Assert.Empty(run.Objections);
        Assert.Contains(run.History.Operations, write => write is { Outcome: Outcome.Refused, Status: 503 });
        Assert.True(run.Reached["progress: request beside a fault"] > 100, $"too little was judged: {run.Reached}");
    }
}
