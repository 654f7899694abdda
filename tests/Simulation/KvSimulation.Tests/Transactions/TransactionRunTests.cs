using KvHistory;

namespace KvSimulation.Tests.Transactions;

/// <summary>Whole runs with transactions, judged by all checkers.</summary>
public sealed class TransactionRunTests
{
    private static readonly string[] Kinds =
    [
        "transaction: applied", "transaction: refused", "transaction: not applied", "transaction: unknown",
        "read-only transaction: applied", "transaction: started over", "transaction: aborted by another request",
        "transaction: settled before its answer", "snapshot: with images", "snapshot: view closed",
        "progress: transaction", "progress: read beside a transaction", "progress: transactions without a node",
        "transaction: prepared early",
    ];

    private static readonly string[] KindsOfCrowds =
    [
        "transaction: joined another's group", "transaction: forward answered", "transaction's add: applied",
        "transaction's add: applied without a tag", "transaction's add: at a bound", "transaction's add: unknown",
        "transaction's add: no number or overflow", "transaction: started over",
    ];

    [SimulatedFact]
    public void Transactions_keep_the_guarantees_in_a_few_seeds()
    {
        var reached = Run(Profiles(seed: 1));

        Assert.True(reached["transaction: applied"] > 20, $"too few were applied: {reached}");
    }

    [SimulatedFact, Needs(Need.Time)]
    public void Transactions_keep_the_guarantees_and_reach_their_rare_situations()
    {
        var slow = CalmProfile.Of(7).On(new Latencies(TimeSpan.FromMilliseconds(150), TimeSpan.Zero));

        var reached = Run([.. Profiles(seed: 2), slow, ZoneProfile.Of(Profile.Of(8))]);
        var further = new ulong[] { 3, 4, 5, 6 }.SelectMany(Profiles);
        foreach (var profile in further.TakeWhile(_ => Kinds.Any(kind => reached[kind] == 0)))
            reached.Add(Run([profile]).Counts);

        Assert.All(Kinds, kind => Assert.True(reached[kind] > 0, $"no {kind} among {reached}"));
    }

    [SimulatedFact, Needs(Need.Time)]
    public void Crowds_keep_the_guarantees_and_reach_groups_forwards_and_every_outcome_of_an_add()
    {
        var reached = new Tally();

        var profiles = new ulong[] { 11, 12, 13, 14, 15, 16, 17, 18 }.SelectMany(Profiles);
        foreach (var profile in profiles.TakeWhile(_ => KindsOfCrowds.Any(kind => reached[kind] == 0)))
            reached.Add(Run([profile with { Crowds = true }]).Counts);

        Assert.All(KindsOfCrowds, kind => Assert.True(reached[kind] > 0, $"no {kind} among {reached}"));
    }

    [Fact]
    public void Crowds_have_keys_and_clients_of_their_own_and_add_another_power_of_two_each_time()
    {
        var options = new RunOptions { Seed = 5, Transactions = true, Crowds = true, Length = TimeSpan.FromMinutes(2) };

        var plan = Plan.Of(options);

        var isOfCrowd = plan.Requests.OfType<PlannedTransaction>()
            .ToLookup(one => TransactionKeys.IsOfCrowd(one.Steps[0].Key));
        var adds = isOfCrowd[true].SelectMany(one => one.Steps).Where(step => step.Kind == OperationKind.Add).ToList();
        Assert.NotEmpty(adds);
        Assert.Distinct(adds.Select(add => (add.Key, long.TrailingZeroCount(add.By))));
        Assert.Distinct(plan.Elements.Select(element => element.Number));
        Assert.Empty(isOfCrowd[true].Select(one => one.Client).Intersect(isOfCrowd[false].Select(one => one.Client)));
        Assert.DoesNotContain(Plan.Of(options with { Crowds = false }).Keys, TransactionKeys.IsOfCrowd);
    }

    [Fact]
    public void Transactions_have_names_of_their_own()
    {
        var options = new RunOptions
        {
            Seed = 5,
            Transactions = true,
            HasBatches = true,
            Length = TimeSpan.FromMinutes(2),
        };

        var plan = Plan.Of(options);

        Assert.Distinct(plan.Elements.Select(element => element.Number));
        Assert.DoesNotContain(Plan.Of(options with { Transactions = false }).Keys, TransactionKeys.Contains);
    }

    private static IEnumerable<RunOptions> Profiles(ulong seed) =>
        [Profile.Of(seed), CalmProfile.Of(seed), MemberProfile.Of(seed, watches: true)];

    private static Tally Run(IEnumerable<RunOptions> profiles)
    {
        var reached = new Tally();
        foreach (var profile in profiles)
        {
            var options = profile with { Transactions = true, Conditions = ConditionUse.Mixed, Ambushes = true };
            var result = SimulationRun.Of(Plan.Of(options with { HasBatches = profile.Seed % 2 == 0 }));
            Assert.True(result.Objections.Count == 0, $"seed {options.Seed}: {string.Join('\n', result.Objections)}");
            reached.Add(result.Reached.Counts);
        }

        return reached;
    }
}
