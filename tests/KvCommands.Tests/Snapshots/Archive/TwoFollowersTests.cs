using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>Which point is the newest where chains overlap, and what pruning leaves of them.</summary>
public sealed class TwoFollowersTests : ArchiveTest
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task The_old_state_of_a_stalled_follower_is_chosen_only_by_its_exact_time(bool sharesSnapshot)
    {
        using var healthy = await Begin();
        var before = Point(healthy);
        using var stalled = sharesSnapshot ? Fork(healthy.Id) : await Begin();
        Point(healthy, "a=1");
        var stale = Stale(stalled, before);
        Assert.Equal("a=1 b=0 c=0", StateAt());

        Point(healthy, "a=2");

        Assert.Equal("a=1 b=0 c=0", StateAt(stale.AddSeconds(1)));
        Assert.Equal("a=0 b=0 c=0", StateAt(stale));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task Pruning_keeps_the_point_that_a_restore_chooses(bool hasStalled)
    {
        using var oldest = await Begin();
        Point(oldest);
        using var live = await Begin();
        using var stopped = await Begin();
        var before = Point(stopped);
        Point(live, "a=late");
        if (hasStalled)
            Stale(stopped, before);

        KeepOne();

        Assert.Equal([live.Id, stopped.Id], Ids);
        Assert.Equal("a=late b=0 c=0", StateAt());
    }

    [Fact]
    public async Task Pruning_keeps_a_point_that_was_added_after_its_plan()
    {
        using var live = await Begin();
        Point(live);
        using var stopped = await Begin();
        Point(stopped);

        KeepOne(meanwhile: () => Point(live, "a=late"));

        Assert.Equal("a=late b=0 c=0", StateAt());
        Assert.Contains("has just added a point", Said.ToString());
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public async Task Nothing_is_pruned_for_a_successor_whose_changes_cannot_replace_it(int damaged)
    {
        using var old = await Begin();
        using var next = await Begin();
        Point(next);
        Point(old);
        Point(next);
        Point(next);
        File.WriteAllText(PathOf(next.Id, damaged), "rot");

        Assert.Equal(next.Id, Assert.Throws<DamagedSuccessor>(() => KeepOne()).Id);
        Assert.Equal([old.Id, next.Id], Ids);
    }

    private DateTimeOffset Stale(ChainWriter writer, DateTimeOffset completeUntil)
    {
        Time.Advance(TimeSpan.FromSeconds(1));
        return writer.EndPoint(writer.BeginPoint(), completeUntil, Time.GetUtcNow());
    }

    private void KeepOne(Action? meanwhile = null)
    {
        var snapshots = Catalog.List();
        var plan = new SnapshotRetention(Keep: 1, KeepFor: null).ForEachSeries(snapshots, Time.GetUtcNow());
        var confirmed = new Succession(Store, Progress).Confirm(snapshots, plan);
        meanwhile?.Invoke();
        new SnapshotPruner(Store, Said.WriteLine).Prune(snapshots, confirmed);
    }
}
