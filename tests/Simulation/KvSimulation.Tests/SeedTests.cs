using KvHistory;
using KvSimulation.Plans;
using KvSimulation.Running;

namespace KvSimulation.Tests;

/// <summary>
/// Runs with all faults. The seeds are always the same, so that a change is judged by what it does; new ones are one
/// command away (tests/README.md).
/// </summary>
public sealed class SeedTests
{
    private const int Seeds = 27;

    /// <summary>
    /// What is never reached is not tried: then faults or profiles have to be sharpened. The rarest has a test of its
    /// own (<see cref="ReplacementTests"/>).
    /// </summary>
    private static readonly string[] Kinds =
    [
        "Held", "Journaled", "OtherRing", "ReadReplica", "ReplicaFailed",
        "Superseded", "WriteReplica", "answer: Found", "answer: NotFound", "answer: Unavailable",
        "answer: Written", "answer: not enough replicas", "answer: unknown", "comparison", "flush",
        "hedge", "hint delivered", "hint dropped", "hint overwritten", "hint stored", "journal",
        "read repair", "stamped anew", "start", "trimmed event",
        "PrepareReplica", "Promised", "lift", "write under a ballot", "attempt traced", "plain write in a ballot",
        "conditional: refused", "conditional: applied", "conditional: not applied", "conditional: unknown",
        "listing of folders", "scan: dead run left out", "scan: folder cut short",
        "answer: Unsupported", "version asked first", "refused as overwritten",
        "watch: put", "watch: delete", "watch: poll 200", "watch: poll 404", "watch: poll 304 past the timeout",
        "watch: synced past the timeout", "watch: slow reader synced", "watch: resumed elsewhere",
        "watch: reset on resume", "watch ended: no majority", "watch ended: node died",
        "increment: applied", "increment: applied in a group", "increment: no number", "increment: overflow",
        "increment: not applied", "increment: unknown", "increment: at a bound", "increment: within its bounds",
        "expiry change: applied", "expiry change: refused", "expiry change: no value",
    ];

    [SimulatedFact]
    public void All_promises_are_kept_in_a_few_seeds()
    {
        for (var seed = Seeds + 1UL; seed <= Seeds + 6; seed++)
            Run(Profile.Of(seed));
    }

    [SimulatedFact, Needs(Need.Time)]
    public void All_promises_are_kept_and_all_kinds_are_reached()
    {
        var ends = new HashSet<(bool IsCluster, RangeOutcome Outcome)>();
        var (brief, reached) = Run(ends);

        // A node's own and the cluster's.
        Assert.Contains((false, RangeOutcome.Complete), ends);
        Assert.Contains((true, RangeOutcome.Complete), ends);
        Assert.True(brief is { Expired: > 50, Cleared: > 50, Swept: > 3 }, brief.ToString());
        Assert.All(Kinds, kind => Assert.True(reached[kind] > 0, $"no {kind} among {reached}"));
    }

    private static RunResult Run(RunOptions options)
    {
        var result = SimulationRun.Of(Plan.Of(options));
        Assert.True(result.Objections.Count == 0, $"seed {options.Seed}: {string.Join('\n', result.Objections)}");
        return result;
    }

    /// <summary>The last two add what is too rare to be drawn in so few seeds.</summary>
    private static IEnumerable<RunOptions> Runs()
    {
        for (var seed = 1UL; seed < Seeds; seed++)
            yield return Profile.Of(seed);
        yield return Profile.Of(Seeds) with { Conditions = ConditionUse.Refused };
        // A watcher cannot resume once the only copy has restarted.
        yield return Profile.Of(Seeds + 7) with { Nodes = 1, Watches = true };
    }

    private static (BriefValues Brief, Tally Reached) Run(HashSet<(bool IsCluster, RangeOutcome Outcome)> ends)
    {
        var brief = new BriefValues(0, 0, 0);
        var reached = new Tally();
        var operations = 0;
        foreach (var options in Runs())
        {
            var result = Run(options);
            brief += BriefValues.Of(result);
            var ranges = result.History.Entries.OfType<RangeRead>();
            ends.UnionWith(ranges.Select(range => (range.IsCluster, range.Outcome)));
            reached.Add(result.Reached.Counts);
            operations += result.History.Operations.Count;
        }

        // Else the promises were kept by doing nothing.
        Assert.True(operations > 300 * Seeds, $"only {operations} operations in {Seeds} runs");
        return (brief, reached);
    }
}
