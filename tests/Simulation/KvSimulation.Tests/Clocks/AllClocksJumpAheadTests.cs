namespace KvSimulation.Tests.Clocks;

/// <summary>Wall clocks jump ahead of the monotonic ones. <see cref="RingTimeAudit"/> judges these runs.</summary>
public sealed class AllClocksJumpAheadTests
{
    private static readonly ClocksAhead TwoDays = new(TimeSpan.FromDays(2));

    [SimulatedFact]
    public void No_request_fails_and_no_value_is_lost_in_a_brief_jump() => Assert.All((int[])[1, 2, 3], nodes =>
    {
        var run = Run(nodes, "brief jump held", Fault(-1, at: 5, lasting: 6, TwoDays));

        Assert.All(run.History.Operations, request => Assert.True(request.IsDecided, request.ToString()));
        Assert.Contains(run.History.Operations, read => read is { IsWrite: false, Value: null });
        Assert.NotEqual(0, run.Reached["watch: put"]);
        Assert.Equal(1, run.Reached["ring time: requests follow a jump"]);
        Assert.Equal(1, run.Reached["ring time: requests return with the clocks"]);
    });

    [SimulatedFact]
    public void The_hold_survives_a_power_loss_of_all_nodes() => Assert.All((int[])[1, 3], nodes => Run(
        nodes, "jump held after a restart", Fault(-1, at: 5, lasting: 12, TwoDays),
        Fault(-2, at: 7, lasting: 1, new PowerLoss([.. Enumerable.Range(0, nodes)]))));

    [SimulatedFact, Needs(Need.Time)]
    public void A_lasting_jump_is_followed() => Assert.All(
        (int[])[1, 3], nodes => Run(nodes, "lasting jump followed", Fault(-1, at: 5, lasting: 310, TwoDays)));

    private static RunResult Run(int nodes, string situation, params PlannedFault[] faults)
    {
        var first = faults[0];
        var options = new RunOptions
        {
            Seed = 1,
            Nodes = nodes,
            Length = first.At + first.For + TimeSpan.FromSeconds(12),
            Set = ["kv.cluster.enabled = off", "kv.storage.sweep-interval = 2s"],
        };
        var planner = new ClockJumpPlanner(options);
        PlanElement[] load =
            ClockJumpPlanner.IsBriefJump(first) ? [.. planner.PlanValues(first, 0), .. planner.PlanStreams(first)] : [];

        var run = SimulationRun.Of(new Plan(options, [.. load, .. faults]));

        Assert.Empty(run.Objections);
        Assert.Equal(1, run.Reached[$"ring time: {situation}"]);
        return run;
    }

    private static PlannedFault Fault(int number, double at, double lasting, Fault fault) =>
        new(number, TimeSpan.FromSeconds(at), TimeSpan.FromSeconds(lasting), fault);
}
