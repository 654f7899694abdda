namespace KvSimulation.Tests.Transactions;

/// <summary>Transactions and saves go on while a coordinator misses two nodes.</summary>
public sealed class VetoRunTests
{
    private const int MostSeeds = 5;

    private static readonly string[] Kinds = ["transaction: veto", "snapshot: view vetoed", "snapshot: with images"];

    [SimulatedFact]
    public void Five_nodes_commit_and_split_no_snapshot() => AssertWhole(nodes: 5);

    [SimulatedFact, Needs(Need.Time)]
    public void Nine_nodes_commit_and_split_no_snapshot() => AssertWhole(nodes: 9);

    private static void AssertWhole(int nodes)
    {
        var reached = new Tally();
        for (var seed = 1UL; seed <= MostSeeds && Kinds.Any(kind => reached[kind] == 0); seed++)
        {
            var run = SimulationRun.Of(new VetoPlanner(seed, nodes).Plan());

            Assert.True(run.Objections.Count == 0, $"seed {seed}: {string.Join('\n', run.Objections)}");
            reached.Add(run.Reached.Counts);
        }

        Assert.All(Kinds, kind => Assert.True(reached[kind] > 0, $"no {kind} among {reached}"));
    }
}
