using KvHistory;

namespace KvSimulation.Tests.Requests;

/// <summary>Whole runs with batches, judged by all checkers.</summary>
public sealed class BatchRunTests
{
    private const int BatchSize = 12;

    private static readonly OperationKind[] Turns = [OperationKind.Put, OperationKind.Get, OperationKind.Delete];

    private static readonly string[] Kinds =
    [
        "batched: put", "batched: delete", "batched: get", "batched: conditional", "batched: increment",
        "batched: unknown", "batched: not applied", "progress: batched", "progress: batched beside a fault",
    ];

    [SimulatedFact]
    public void A_ring_switch_fails_no_operation_of_the_batches_in_flight()
    {
        var join = Run(JoinAmidBatches());

        Assert.True(join.Reached["batched: served across a switch"] > 0, $"none met the switch: {join.Reached}");
        Assert.All(join.History.Operations, operation => Assert.True(operation.IsAcknowledged, $"{operation}"));
    }

    [SimulatedFact, Needs(Need.Time)]
    public void Batches_of_every_kind_keep_the_guarantees_under_faults()
    {
        var reached = new Tally();
        foreach (var profile in new[] { Profile.Of(1), CalmProfile.Of(2), MemberProfile.Of(3) })
            reached.Add(Run(Plan.Of(profile with { HasBatches = true, Increments = true })).Reached.Counts);
        Assert.All(Kinds, kind => Assert.True(reached[kind] > 0, $"no {kind} among {reached}"));
    }

    /// <summary>Each client has keys of its own, and the links are so slow that it nearly always waits.</summary>
    private static Plan JoinAmidBatches()
    {
        var options = new RunOptions
        {
            Seed = 1,
            Length = TimeSpan.FromSeconds(6),
            Members = new MemberOptions(DefaultFrom: 3, From: 3, DefaultShare: 1, Fewest: 3),
            Clients = 3,
            Settings = MemberProfile.Of(seed: 1, copies: 3).Settings,
            Set = ["kv.repair.move-rate = 32MiB"],
        }.On(new Latencies(RoundTrip: TimeSpan.FromMilliseconds(80), Sync: TimeSpan.Zero));
        var join = new PlannedFault(-1, TimeSpan.Zero, TimeSpan.Zero, new MemberChange(MemberStep.Join, 0, Through: 0));
        var operations = Enumerable.Range(0, int.MaxValue).Select(number => OperationOf(number, options.Clients));
        return new Plan(options, [join, .. operations.TakeWhile(operation => operation.At < options.Length)]);
    }

    private static PlannedOperation OperationOf(int number, int clients)
    {
        var (batch, place) = Math.DivRem(number, BatchSize);
        var (turn, client) = Math.DivRem(batch, clients);
        return new PlannedOperation(
            number, batch * TimeSpan.FromMilliseconds(33), client, Node: client, Turns[(turn + place) % Turns.Length],
            $"cold{client}-{place}", Quorum.Majority(3), TimeSpan.FromSeconds(5), TimeSpan.FromSeconds(6), Retries: 0)
        {
            Batch = batch,
            UsesDefaults = true,
        };
    }

    private static RunResult Run(Plan plan)
    {
        var result = SimulationRun.Of(plan);
        Assert.True(result.Objections.Count == 0, $"seed {plan.Options.Seed}: {string.Join('\n', result.Objections)}");
        return result;
    }
}
