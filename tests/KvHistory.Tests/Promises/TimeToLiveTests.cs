using static KvHistory.Tests.Ops;

namespace KvHistory.Tests.Promises;

public sealed class TimeToLiveTests
{
    /// <summary>It has to expire between 50 and 60.</summary>
    private static readonly Operation Brief = Put("a", 0, 1) with { Version = 5, ExpiresAt = 50, ExpirySlack = 10 };

    [Theory]
    [InlineData(49L, 1)]
    [InlineData(50L, 0)]
    [InlineData(60L, 0)]
    [InlineData(61L, 1)]
    [InlineData(null, 1)]
    public void An_expiry_lies_within_the_slack_for_reads_and_on_replicas(long? expiresAt, int objections)
    {
        var held = new Dictionary<string, ReplicaEntry> { ["k"] = new(5, "a", expiresAt) };

        Assert.Equal(objections, new TimesToLive([Brief, Found(5, expiresAt)], []).Objections().Count);
        Assert.Equal(objections, new TimesToLive([Brief], [new ReplicaSnapshot(0, 9, held)]).Objections().Count);
    }

    [Fact]
    public void A_value_must_not_be_missed_before_the_expiry_that_it_was_seen_with()
    {
        Operation[] operations = [Brief, Found(5, 58), Get(null, 55, 56) with { Clocks = new ClockReadings(55, 56) }];

        Assert.Empty(LinearizabilityChecker.Check(operations));
        Assert.Single(LinearizabilityChecker.Check(operations.Select(new TimesToLive(operations, []).Resolve)));
    }

    [Fact]
    public void Only_another_version_may_have_another_expiry()
    {
        Assert.Empty(Judge(Brief, Found(5, 52), Found(7, 58)));
        Assert.NotEmpty(Judge(Brief, Found(5, 52), Found(5, 58)));

        static IEnumerable<string> Judge(params Operation[] operations)
        {
            var resolved = operations.Select(new TimesToLive(operations, []).Resolve).ToList();
            return [.. Expiry.Objections(resolved), .. UniqueVersions.Objections(resolved, [])];
        }
    }

    private static Operation Found(ulong version, long? expiresAt) =>
        Get("a", 10, 11) with { Version = version, ExpiresAt = expiresAt };
}
