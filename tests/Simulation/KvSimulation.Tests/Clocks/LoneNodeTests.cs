using KvHistory;

namespace KvSimulation.Tests.Clocks;

/// <summary>
/// A node misses a write, starts while all others are down, and takes a later one alone: that wins, whatever happens
/// before the others are back, and loses to what is written after it.
/// </summary>
public sealed class LoneNodeTests
{
    private const string Key = "hot0";

    private static readonly PlanElement[] Provisional =
    [
        Fault(-1, 1, 7, new Crash(0)),
        Put(0, 6, node: 1, new Quorum(2, 3)),
        Fault(-2, 7, 13, new Crash(1)),
        Fault(-3, 7, 13, new Crash(2)),
        Put(1, 13, node: 0, new Quorum(1, 3)),
    ];

    [SimulatedFact]
    public void What_a_lone_node_has_written_wins_over_what_it_had_missed() => Assert.Equal(1, LastWriter(Provisional));

    [SimulatedFact]
    public void So_it_does_when_the_node_was_killed_before_it_heard_another_one() =>
        Assert.Equal(1, LastWriter([.. Provisional, Fault(-4, 15, 1, new Crash(0))]));

    [SimulatedFact]
    public void So_it_does_when_the_node_was_killed_as_soon_as_it_heard_another_one() =>
        Assert.All(Enumerable.Range(0, 8), step => Assert.Equal(
            1, LastWriter([.. Provisional, Fault(-4, 20.1 + step * 0.05, 1, new Crash(0))])));

    [SimulatedFact]
    public void With_a_clock_far_ahead_it_loses_to_what_others_write_later() => Assert.Equal(
        2,
        LastWriter(
        [
            .. Provisional, Fault(-4, 9, 8, new FarClock(0, TimeSpan.FromMinutes(2))),
            Put(2, 25, node: 1, new Quorum(2, 3)),
        ]));

    [SimulatedFact]
    public void With_a_clock_far_ahead_it_still_wins_over_what_it_had_missed() =>
        Assert.Equal(1, LastWriter([.. Provisional, Fault(-4, 9, 20, new FarClock(0, TimeSpan.FromMinutes(2)))]));

    /// <summary>The client whose value is read in the end, through every node.</summary>
    private static int LastWriter(IReadOnlyList<PlanElement> elements)
    {
        var run = SimulationRun.Of(new Plan(new RunOptions { Seed = 1 }, elements));
        Assert.Empty(run.Objections);
        var writes = run.History.Operations.Where(operation => operation.IsWrite).ToList();
        Assert.All(writes, write => Assert.True(write.IsAcknowledged, write.ToString()));
        var last = run.History.Operations.Where(operation => !operation.IsWrite).Select(read => read.Value).Distinct();
        return writes.Single(write => write.Value == Assert.Single(last)).Client;
    }

    private static PlannedFault Fault(int number, double at, double lasting, KvSimulation.Plans.Fault fault) =>
        new(number, TimeSpan.FromSeconds(at), TimeSpan.FromSeconds(lasting), fault);

    private static PlannedOperation Put(int client, int at, int node, Quorum quorum) => new(
        client, TimeSpan.FromSeconds(at), client, node, OperationKind.Put, Key, quorum,
        TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), Retries: 0);
}
