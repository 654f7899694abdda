using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>Which of a follower's snapshots stay beyond their limit.</summary>
public sealed class ChainRetentionTests : ArchiveTest
{
    private const string Many = "d=1 e=1 f=1 g=1";
    private const string NoneOfThem = "-d -e -f -g";

    [Theory]
    [InlineData(Many, "", "", true)]
    [InlineData(Many, NoneOfThem, "", true)]
    [InlineData(Many, "", Many, false)]
    [InlineData("a=1 b=1 c=1 d=1", "", "", false)]
    [InlineData("d=1 e=1", "-d -e f=1 g=1", "", false)]
    public async Task A_sharp_drop_counts_the_keys_that_changes_have_added(
        string first, string second, string ofNewest, bool stays)
    {
        using var old = await Begin();
        Point(old, first);
        Point(old, second);
        using var newest = await Begin();
        Point(newest, ofNewest);

        Prune(new(Keep: 1, KeepFor: null));

        Assert.Equal(stays, Ids.Contains(old.Id));
    }

    [Theory]
    [InlineData(7, 0, false)]
    [InlineData(3600, 0, true)]
    [InlineData(60, 3600, true)]
    public async Task Keys_that_have_expired_on_time_make_no_drop(int ttl, int leadOfRing, bool stays)
    {
        using var old = await Begin();
        foreach (var key in "defg")
            old.Add(new($"{key}", [1], Time.GetUtcNow().AddSeconds(ttl)) { Version = new(1) });
        Point(old);
        Point(old, NoneOfThem);
        Time.Advance(TimeSpan.FromSeconds(leadOfRing));
        StoreLead = FollowerLead = TimeSpan.FromSeconds(-leadOfRing);
        using var newest = await Begin();
        Point(newest);

        Prune(new(Keep: 1, KeepFor: null));

        Assert.Equal(stays, Ids.Contains(old.Id));
    }

    [Fact]
    public async Task Fresh_sessions_do_not_hide_the_loss_of_the_keys_that_never_expire()
    {
        OpenSessions();
        using var old = await Begin();
        Point(old);
        Point(old, "-a -b -c");
        Time.Advance(TimeSpan.FromMinutes(5));
        Source.Values.Clear();
        OpenSessions();
        using var newest = await Begin();
        Point(newest);

        Prune(new(Keep: 1, KeepFor: null));

        Assert.Contains(old.Id, Ids);

        void OpenSessions()
        {
            foreach (var key in "xy")
            {
                Source.Values[$"{key}"] = "1";
                Source.Expiries[$"{key}"] = Time.GetUtcNow().AddMinutes(1).ToUnixTimeMilliseconds();
            }
        }
    }

    [Theory]
    [InlineData(7, false)]
    [InlineData(3600, true)]
    public async Task Nor_do_the_expired_keys_of_the_snapshot_itself(int ttl, bool stays)
    {
        foreach (var key in "defg")
        {
            Source.Values[$"{key}"] = "1";
            Source.Expiries[$"{key}"] = Time.GetUtcNow().AddSeconds(ttl).ToUnixTimeMilliseconds();
        }

        using var old = await Begin();
        Point(old, NoneOfThem);
        foreach (var key in "defg")
            Source.Values.Remove($"{key}");
        using var newest = await Begin();
        Point(newest);

        Prune(new(Keep: 1, KeepFor: null));

        Assert.Equal(stays, Ids.Contains(old.Id));
    }

    [Fact]
    public async Task The_fullest_point_is_named_and_stays_until_the_drop_is_accepted()
    {
        using var old = await Begin();
        var full = Point(old, Many);
        Point(old, NoneOfThem);
        using var newest = await Begin();
        Point(newest);

        Prune(new(Keep: 1, KeepFor: null));
        Assert.Contains($"7 entries at the point {Cells.Time(full)}, and the newest snapshot only 3", Said.ToString());

        Prune(new(Keep: 1, KeepFor: null) { AcceptsDrop = true });
        Assert.Equal([newest.Id], Ids);
    }

    [Fact]
    public async Task The_last_state_from_before_the_window_stays_until_a_later_one_is_that_old()
    {
        var week = new SnapshotRetention(Keep: null, TimeSpan.FromDays(7));
        using var older = await Begin();
        Point(older);
        using var old = await Begin();
        Point(old);
        Time.Advance(TimeSpan.FromDays(10));
        using var newest = await Begin();
        Point(newest);

        Prune(week);
        Assert.Equal([old.Id, newest.Id], Ids);

        Time.Advance(TimeSpan.FromDays(7));
        Point(newest);
        Prune(week);
        Assert.Equal([newest.Id], Ids);
    }

    [Fact]
    public void More_keys_than_the_counter_holds_are_estimated()
    {
        var keys = new KeyCounter();
        foreach (var number in Enumerable.Range(0, 300_000))
            keys.Add($"k{number}");
        foreach (var number in Enumerable.Range(0, 100_000))
            keys.Remove($"k{number}");

        Assert.InRange(keys.Count, 198_000, 202_000);
    }

    private void Prune(SnapshotRetention retention)
    {
        var snapshots = Catalog.List();
        var plan = retention.ForEachSeries(snapshots, Time.GetUtcNow());
        var confirmed = new Succession(Store, Progress).Confirm(snapshots, plan);
        new SnapshotPruner(Store, Said.WriteLine).Prune(snapshots, confirmed);
    }
}
