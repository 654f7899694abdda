namespace KvSimulation.Tests.Checks;

/// <summary>Calm runs, in which the checks of progress have much to judge.</summary>
public sealed class ProgressTests
{
    private static readonly TimeSpan Slow = TimeSpan.FromMilliseconds(300);

    private static readonly (int Nodes, Latencies Latencies)[] Rings =
    [
        (3, Latencies.None), (5, Latencies.None), (3, new(TimeSpan.Zero, Slow)), (5, new(Slow, TimeSpan.Zero)),
        (3, new(Slow, Slow, SlowNodes: 1)),
    ];

    private static readonly string[] Kinds =
    [
        "read", "write", "condition", "increment", "listing", "renewal among waiters", "request beside a fault",
        "waiter on a node without a copy", "request on slow hardware", "idle", "idle on slow hardware", "resumed",
        "synced beside a fault after a restart",
    ];

    [SimulatedFact, Needs(Need.Time)]
    public void A_healthy_majority_serves_and_falls_idle_on_quick_and_slow_hardware()
    {
        var reached = new Tally();
        foreach (var (seed, (nodes, latencies)) in Rings.Index())
        {
            var options = CalmProfile.Of((ulong)seed) with { Nodes = nodes, Increments = true, Watches = true };
            var run = SimulationRun.Of(Plan.Of(options.On(latencies)));
            var quickest = run.History.Operations
                .Where(write => write is { NeedsBallot: true, IsAcknowledged: true, Node: 0 })
                .Min(write => new TimeSpan(write.End - write.Start));

            Assert.True(run.Objections.Count == 0, $"seed {seed}: {string.Join('\n', run.Objections)}");
            Assert.True(!latencies.IsSlow || quickest >= Slow, $"seed {seed}: a ballot took only {quickest}");
            reached.Add(run.Reached.Counts);
        }

        Assert.All(Kinds, kind => Assert.True(reached[$"progress: {kind}"] > 0, $"no {kind} among {reached}"));
    }
}
