namespace KvSimulation.Tests.Admission;

/// <summary>Runs whose nodes have small limits, and refuse at random.</summary>
public sealed class LimitTests
{
    private const int MostSeeds = 16;

    private static readonly string[] Kinds =
    [
        "refusal: journal queue", "refusal: journal queue, behind a write of its key", "refusal: state full",
        "refusal: disk space", "refusal: clients' memory", "refusal: peers' memory", "refusal: deferred writes",
        "refusal: requests in flight", "refusal: link backed up, request", "refusal: link backed up, answer",
        "refusal: replies in flight", "refusal at a shrunk limit",
        "no memory: read", "no memory: ballot", "no memory: transaction", "no memory: watch",
        "no memory: replica's answer", "no memory: write deferred",
        "overwritten in its group", "evicted: promised ballot", "evicted: shown version", "transaction: step queued",
        "repair: further page",
    ];

    [Fact]
    public void Many_seeds_have_neither_refusals_nor_small_limits()
    {
        var runs = Enumerable.Range(1, 1000).Select(seed => new Swarm((ulong)seed).Draw()).ToList();

        Assert.InRange(runs.Count(run => run.Refusals != RefusalKinds.None), 200, 400);
        Assert.InRange(runs.Count(run => run.HasSmallLimits), 300, 500);
        Assert.InRange(runs.Count(run => run is { Refusals: RefusalKinds.None, HasSmallLimits: false }), 400, 1000);
        Assert.Empty(DrawnLimits.Of(Profile.Of(1)));
    }

    [SimulatedFact]
    public void A_refusal_excuses_its_node_only_for_its_key_and_only_for_a_while()
    {
        using var context = NoContext.Enter();
        using var world = new SimulationWorld(1);
        var options = new RunOptions { Seed = 1, Set = ["kv.cluster.enabled = off"] };
        var cluster = new Cluster(world, options, new KvHistory.History());
        foreach (var machine in cluster.Machines)
            machine.Start();
        Assert.True(world.RunUntil(() => cluster.AllUp, TimeSpan.FromMinutes(1)));
        world.RunFor(2 * options.Latencies.Recovery);

        cluster.Health.NoteRefusal(node: 1, Key.Of("refused"));

        Assert.Equal([1], cluster.Health.FaultySince(world.Now, "refused"));
        Assert.Equal([1], cluster.Health.FaultySince(world.Now));
        Assert.Empty(cluster.Health.FaultySince(world.Now, "other"));
        world.RunFor(2 * options.Latencies.Recovery);
        Assert.Empty(cluster.Health.FaultySince(world.Now, "refused"));
    }

    [SimulatedFact, Needs(Need.Time)]
    public void All_promises_are_kept_at_every_limit()
    {
        var reached = new Tally();
        for (var seed = 1UL; seed <= MostSeeds && Missing().Any(); seed++)
        {
            var result = SimulationRun.Of(Plan.Of(OptionsOf(seed)));
            Assert.True(result.Objections.Count == 0, $"seed {seed}: {string.Join('\n', result.Objections)}");
            reached.Add(result.Reached.Counts);
        }

        Assert.False(Missing().Any(), $"missing: {string.Join("; ", Missing())}; reached: {reached}");

        IEnumerable<string> Missing() => Kinds.Where(kind => reached[kind] == 0);
    }

    /// <summary>Only a buffered state can be full, and only where members change are whole partitions listed.</summary>
    private static RunOptions OptionsOf(ulong seed)
    {
        var profile = seed % 2 == 0
            ? MemberProfile.Of(seed, watches: true) with { Set = [$"{DrawnLimits.Prefix}stamp-page = 1"] }
            : Profile.Of(seed) with
            {
                Nodes = 3,
                Length = TimeSpan.FromSeconds(12),
                Faults = FaultKinds.Disk,
                FaultInterval = TimeSpan.FromSeconds(1.5),
                Set = [$"{SimulatedStorage.BufferedKey} = on", $"{DrawnLimits.Prefix}memtable-size = 1024"],
            };
        return profile with
        {
            Refusals = RefusalKinds.All,
            HasSmallLimits = true,
            Conditions = ConditionUse.Mixed,
            Transactions = true,
            Crowds = true,
            Watches = true,
        };
    }
}
