using System.Numerics;

namespace KvSimulation.Tests.Harness;

public sealed class SwarmTests
{
    private static readonly List<RunOptions> Runs =
        [.. Enumerable.Range(1, 10_000).Select(seed => new Swarm((ulong)seed).Draw())];

    [Fact]
    public void Every_pair_of_kinds_is_drawn()
    {
        var pairs = Runs.Select(KindsOf).SelectMany(kinds => kinds.SelectMany(_ => kinds, (one, other) => (one, other)))
            .ToHashSet();
        var all = pairs.Select(pair => pair.one).Distinct().ToList();

        Assert.Equal(FaultKinds.All, Runs.Aggregate(FaultKinds.None, (kinds, run) => kinds | run.Faults));
        Assert.Empty(all.SelectMany(_ => all, (one, other) => (one, other)).Except(pairs));
    }

    [Fact]
    public void A_seed_has_few_kinds_of_fault_and_often_more_nodes_than_copies()
    {
        Assert.InRange(Runs.Average(run => BitOperations.PopCount((uint)run.Faults)), 3, 5);
        Assert.InRange(Runs.Count(run => run.Nodes > run.Copies), 0.4 * Runs.Count, 0.7 * Runs.Count);
    }

    [Fact]
    public void What_is_given_is_not_drawn() => Assert.All(Enumerable.Range(1, 100), seed =>
    {
        var given = new Dictionary<Feature, bool> { [Feature.Transactions] = true, [Feature.Members] = false };

        var run = new Swarm((ulong)seed) { Given = given, GivenFaults = FaultKinds.Lag, GivenNodes = 7 }.Draw();

        Assert.True(run is { HasTransactions: true, Members: null, Faults: FaultKinds.Lag, Nodes: 7 }, $"seed {seed}");
    });

    private static List<string> KindsOf(RunOptions run) =>
    [
        .. Enum.GetValues<FaultKinds>().Where(kind => int.IsPow2((int)kind) && run.Faults.HasFlag(kind))
            .Select(kind => $"{kind}"),
        .. new[]
        {
            (run.HasExpiry, "expiry"), (run.HasRanges, "ranges"), (run.HasConditions, "conditions"),
            (run.HasIncrements, "increments"), (run.HasTransactions, "transactions"), (run.HasWatches, "watches"),
            (run.HasBatches, "batches"), (run.HasWindows, "windows"), (run.HasAsyncDurability, "async"),
        }.Where(kind => kind.Item1).Select(kind => kind.Item2),
    ];
}
