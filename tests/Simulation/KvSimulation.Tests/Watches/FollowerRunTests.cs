namespace KvSimulation.Tests.Watches;

/// <summary>Whole runs with continuous backups, whose points all checkers of ranges and snapshots judge.</summary>
public sealed class FollowerRunTests
{
    private static readonly string[] Kinds =
    [
        "backup: point without a view", "backup: point without corrections", "backup: point with corrections",
        "backup: resumed", "backup: reset",
    ];

    [SimulatedFact]
    public void Points_keep_their_promises_beside_transactions_and_faults()
    {
        var reached = Run(CalmProfile.Of(1) with { Length = TimeSpan.FromSeconds(15) });

        Assert.True(reached["backup: point without corrections"] > 10, $"too few points: {reached}");
    }

    [SimulatedFact, Needs(Need.Time)]
    public void Followers_are_resumed_and_reset_and_get_every_kind_of_point()
    {
        var reached = new Tally();

        var profiles = Enumerable.Range(2, 10)
            .SelectMany(seed => new[] { Profile.Of((ulong)seed), MemberProfile.Of((ulong)seed, watches: true) });
        foreach (var profile in profiles.TakeWhile(_ => Kinds.Any(kind => reached[kind] == 0)))
            reached.Add(Run(profile).Counts);

        Assert.All(Kinds, kind => Assert.True(reached[kind] > 0, $"no {kind} among {reached}"));
    }

    private static Tally Run(RunOptions profile)
    {
        var result = SimulationRun.Of(Plan.Of(profile with { Transactions = true, Watches = true, Followers = true }));
        Assert.True(result.Objections.Count == 0, $"seed {profile.Seed}: {string.Join('\n', result.Objections)}");
        return result.Reached;
    }
}
