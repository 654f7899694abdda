using KvHistory;
using KvMessages.Replica;

namespace KvSimulation.Tests.Runs;

public sealed class AmbushTests
{
    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    [Fact]
    public void Every_step_is_picked_by_some_seed_and_no_ambush_outlasts_the_load()
    {
        var runs = Enumerable.Range(1, 2000).Select(seed => new Swarm((ulong)seed).Draw());

        var ambushes = (
            from run in runs
            from planned in new AmbushPlanner(run).Elements().OfType<PlannedFault>()
            select (Left: run.Length - planned.At, Ambush: (Ambush)planned.Fault)).ToList();

        var picked = ambushes.Select(one => one.Ambush.Step);
        Assert.Empty(CodeSteps.WithinNodes.Concat(CodeSteps.OfMessages).Except(picked));
        Assert.All(ambushes, one => Assert.True(one.Ambush.Patience + one.Ambush.Delay < one.Left));
    }

    [SimulatedFact]
    public void An_ambush_strikes_at_its_step_and_is_in_the_history()
    {
        Assert.Equal(["crash n0"], FaultsOfWrite(CodeSteps.Sent(typeof(WriteReplica)), Victims.Passer));
        Assert.Equal(["crash n0"], FaultsOfWrite(CodeSteps.Received(typeof(WriteReplica)), Victims.Others));
        Assert.Empty(FaultsOfWrite(CodeSteps.Switch, Victims.Passer));
    }

    /// <summary>The first node coordinates the run's only write.</summary>
    private static IEnumerable<string> FaultsOfWrite(string step, Victims victims)
    {
        var put = new PlannedOperation(
            1, Second, Client: 0, Node: 0, OperationKind.Put, "hot0", new Quorum(2, 3), Second, 2 * Second, Retries: 0);
        var ambush = new PlannedFault(-1, TimeSpan.Zero, Second, new Ambush(step, new Crash(2), victims, 2 * Second));

        var run = SimulationRun.Of(new Plan(new RunOptions { Seed = 1, Length = 3 * Second }, [ambush, put]));

        Assert.Empty(run.Objections);
        return run.History.Entries.OfType<KvHistory.Fault>().Select(fault => fault.What.Split(" for ")[0]);
    }
}
