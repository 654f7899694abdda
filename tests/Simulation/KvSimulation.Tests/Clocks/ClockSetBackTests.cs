using KvHistory;

namespace KvSimulation.Tests.Clocks;

/// <summary>One clock falls back by an hour, and no majority can say which is right: both nodes keep writing.</summary>
public sealed class ClockSetBackTests
{
    [SimulatedFact]
    public void On_a_ring_of_two() => AssertAllAcknowledged(2);

    [SimulatedFact]
    public void With_one_of_three_down() => AssertAllAcknowledged(3, Fault(-2, 2, 25, new Crash(2)));

    [SimulatedFact]
    public void When_the_node_comes_back_from_a_crash_with_that_clock() =>
        AssertAllAcknowledged(2, Fault(-2, 4, 3, new Crash(0)));

    [SimulatedFact]
    public void When_the_other_node_restarts() => AssertAllAcknowledged(2, Fault(-2, 6, 2, new Crash(1)));

    [SimulatedFact]
    public void When_both_restart() => AssertAllAcknowledged(2, Fault(-2, 4, 3, new PowerLoss([0, 1])));

    private static void AssertAllAcknowledged(int nodes, params PlannedFault[] faults)
    {
        var puts = ((int[])[1, 3, 15, 16, 17, 18]).Select((at, client) => new PlannedOperation(
            client, TimeSpan.FromSeconds(at), client, client % 2, OperationKind.Put, "hot0", new Quorum(2, nodes),
            TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), Retries: 0));
        var jump = Fault(-1, 5, 0, new ClockJump(0, TimeSpan.FromHours(-1)));

        var run = SimulationRun.Of(new Plan(new RunOptions { Seed = 1, Nodes = nodes }, [.. puts, jump, .. faults]));

        Assert.Empty(run.Objections);
        Assert.Equal(6, run.History.Operations.Count(call => call is { IsWrite: true, IsAcknowledged: true }));
    }

    private static PlannedFault Fault(int number, double at, double lasting, KvSimulation.Plans.Fault fault) =>
        new(number, TimeSpan.FromSeconds(at), TimeSpan.FromSeconds(lasting), fault);
}
