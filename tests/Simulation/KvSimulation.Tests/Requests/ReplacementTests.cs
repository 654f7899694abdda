using KvHistory;

namespace KvSimulation.Tests.Requests;

/// <summary>
/// The rarest rounds of a write, which drawn runs meet once in a while: its clock is behind, one replica is stale, one
/// holds something newer, and one fails.
/// </summary>
public sealed class ReplacementTests
{
    private const string Key = "hot0";

    [SimulatedFact, Needs(Need.Time)]
    public void A_version_that_nobody_has_read_is_replaced_unless_the_failure_was_known_before()
    {
        var (during, before) = (Run(crashAt: 750), Run(crashAt: 500));

        Assert.True(during["replaced"] == 1, during.ToString());
        Assert.True(before["replaced"] == 0 && before["version asked first"] > 0, before.ToString());
    }

    /// <param name="crashAt">The second write begins at 700.</param>
    private static Tally Run(int crashAt)
    {
        var options = new RunOptions { Seed = 1, Nodes = 5, Length = TimeSpan.FromSeconds(3) };
        var nodes = NodesOf(options);
        PlanElement[] story =
        [
            Fault(-1, 0, 0, new ClockJump(nodes.Other, TimeSpan.FromMilliseconds(-600))),
            Fault(-2, 100, 300, new BadLink(nodes.Newer, nodes.Stale, Loss: 1, 0, 0, TimeSpan.Zero)),
            Put(1, 200, nodes.Newer),
            Fault(-3, 690, 30, new BadLink(nodes.Other, nodes.Down, Loss: 1, 0, 0, TimeSpan.Zero)),
            Put(2, 700, nodes.Other),
            Fault(-4, crashAt, 2_000, new Crash(nodes.Down)),
        ];

        var run = SimulationRun.Of(new Plan(options, [.. story.OrderBy(element => element.At)]));

        Assert.Empty(run.Objections);
        return run.Reached;
    }

    /// <summary>The three replicas of the key, and a node that has none.</summary>
    private static (int Stale, int Newer, int Down, int Other) NodesOf(RunOptions options)
    {
        using var world = new SimulationWorld(options.Seed);
        var replicas = new Cluster(world, options, new History()).ReplicasOf(Key, options.Copies);
        return (replicas[0], replicas[1], replicas[2], Enumerable.Range(0, options.Nodes).Except(replicas).First());
    }

    private static PlannedFault Fault(int number, int at, int lasting, KvSimulation.Plans.Fault fault) =>
        new(number, TimeSpan.FromMilliseconds(at), TimeSpan.FromMilliseconds(lasting), fault);

    private static PlannedOperation Put(int client, int at, int node) => new(
        client, TimeSpan.FromMilliseconds(at), client, node, OperationKind.Put, Key, new Quorum(2, 3),
        TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2), Retries: 0);
}
