namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>The store's clock or the follower's is wrong.</summary>
public sealed class StoreClockTests : ArchiveTest
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    /// <summary>The minutes by which the store's clock and the follower's are ahead.</summary>
    public static TheoryData<int, int> OneWrongClock => new() { { -2, 0 }, { 2, 0 }, { -2, 2 }, { 0, -2 }, { 0, 2 } };

    private TimeSpan? Lag => SnapshotListCommand.Describe(Store).Single().LagAt(Time.GetUtcNow());

    [Theory, MemberData(nameof(OneWrongClock))]
    public async Task The_lag_and_the_point_for_a_time_go_by_ring_time(int store, int follower)
    {
        (StoreLead, FollowerLead) = (store * Minute, follower * Minute);
        using var writer = await Begin();
        var good = Point(writer, "a=good");
        Point(writer, "a=mistake");

        Assert.Equal("a=good b=0 c=0", StateAt(good.AddSeconds(1)));
        Assert.Equal(TimeSpan.FromSeconds(1), Lag);
    }

    [Fact]
    public async Task While_ring_time_leads_the_advised_point_is_not_later_for_a_slow_store()
    {
        StoreLead = -2 * Minute;
        using var writer = await Begin();
        PointAhead("a=early");
        Time.Advance(TimeSpan.FromHours(1));
        var good = PointAhead("a=good");
        var meant = Time.GetUtcNow().AddSeconds(1);
        Time.Advance(TimeSpan.FromSeconds(5));
        PointAhead("a=mistake");

        var refusal = Assert.Throws<CommandFailure>(() => StateAt(meant));

        Assert.Contains($"{Cells.Time(good)} if you have meant a clock", refusal.Message);

        DateTimeOffset PointAhead(string changes)
        {
            Add(writer, changes);
            var ringTime = Time.GetUtcNow().AddHours(1);
            return writer.EndPoint(writer.BeginPoint(), ringTime, ringTime);
        }
    }

    [Fact]
    public async Task A_dead_follower_is_noticed_although_all_clocks_of_its_site_were_ahead()
    {
        FollowerLead = TimeSpan.FromDays(60);
        using var writer = await Begin();
        var ringTime = Time.GetUtcNow() + FollowerLead;
        writer.EndPoint(writer.BeginPoint(), ringTime, ringTime);
        Time.Advance(2 * Minute);

        Assert.Equal(2 * Minute, Lag);
    }

    [Fact]
    public async Task The_probe_fails_if_the_stores_clock_was_ahead_too()
    {
        FollowerLead = StoreLead = TimeSpan.FromDays(60);
        using var writer = await Begin();
        var ringTime = Time.GetUtcNow() + FollowerLead;
        writer.EndPoint(writer.BeginPoint(), ringTime, ringTime);

        var failure = Assert.Throws<CommandFailure>(() => SnapshotListCommand.RequireRecent(
            SnapshotListCommand.Describe(Store), Minute, Time.GetUtcNow(), Store.Name));

        Assert.Contains("dated in the future", failure.Message);
    }

    [Theory]
    [InlineData(-3)]
    [InlineData(0)]
    [InlineData(3)]
    public async Task Pruning_goes_by_ring_time(int days)
    {
        StoreLead = TimeSpan.FromDays(days);
        var ids = new List<string>();
        for (var day = 0; day < 4; day++)
        {
            Time.Advance(TimeSpan.FromDays(1));
            using var writer = await Begin();
            Point(writer);
            ids.Add(writer.Id);
        }

        var plan = new SnapshotRetention(Keep: null, TimeSpan.FromHours(36))
            .AfterSave(Catalog.List(), ids[^1], Time.GetUtcNow(), Time.GetUtcNow());

        Assert.Equal(ids[0], Assert.Single(plan.Surplus).Id);
    }

    [Fact]
    public void A_save_that_has_just_begun_is_not_abandoned_in_a_slow_store()
    {
        var now = Time.GetUtcNow();
        var running = new StoredSnapshot(SnapshotNames.Id(now, chance: 0), [new("00001.jsonl.gz", 1, now.AddDays(-1))]);

        Assert.False(SnapshotRetention.IsAbandoned(running, now));
        Assert.True(SnapshotRetention.IsAbandoned(running, now.AddHours(12)));
    }

    [Fact]
    public async Task A_follower_continues_the_last_file_although_the_stores_clock_has_stepped_back()
    {
        using var writer = await Begin();
        Point(writer);
        StoreLead = -60 * Minute;
        Point(writer);
        writer.EndFile();

        Assert.Equal(writer.Last!.Name, Catalog.Get(writer.Id).Changes.Tip!.Name);
    }
}
