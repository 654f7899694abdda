namespace KvCommands.Tests.Snapshots;

/// <summary>Snapshots are written as in <see cref="Samples.Snapshots"/>.</summary>
public sealed class SelectionTests
{
    [Theory]
    [InlineData("3 1 2", "1")]
    [InlineData("1:unfinished 2", "2")]
    [InlineData("1 2:unreadable", "1")]
    [InlineData("1:damaged 2", "1")]
    [InlineData("1:unreadable 2", "1")]
    public void The_newest_finished_snapshot_is_chosen(string held, string chosen) =>
        Assert.Equal(Samples.Snapshots(chosen)[0].Id, SnapshotChoice.Newest(Samples.Snapshots(held), "place").Id);

    [Theory]
    [InlineData("", "no snapshots")]
    [InlineData("1:unfinished", "only unfinished")]
    [InlineData("1:other-ring 2", "2 rings")]
    [InlineData("1:no-ring 2:damaged", "2 rings")]
    [InlineData("1 2:other-prefix", "2 prefixes")]
    public void No_snapshot_is_guessed(string held, string message) => Assert.Contains(
        message, Assert.Throws<CommandFailure>(() => SnapshotChoice.Newest(Samples.Snapshots(held), "place")).Message);

    [Theory]
    [InlineData("0 1 9:unfinished", null, null, "")]
    [InlineData("0 1 2", 1, null, "1 2")]
    [InlineData("0 3 1 2", 2, null, "2 3")]
    [InlineData("0 1 2 3", null, 2, "3")]
    [InlineData("0 1 2 3", 1, 2, "3")]
    [InlineData("0 10 11", null, 2, "11")]
    [InlineData("0 9:damaged 10 11", 1, 2, "9:damaged 11")]
    [InlineData("0 1 2 3", 3, 1, "3")]
    [InlineData("0 1:other-ring 2:other-prefix 3 4 8:other-ring 9:unreadable", 2, null, "4")]
    [InlineData("0 1:damaged 2:unfinished 3 4:damaged", 2, null, "4")]
    [InlineData("0:damaged 1 2", 1, null, "")]
    [InlineData("0 -1 1", 1, null, "1")]
    [InlineData("0:no-ring 1:no-ring 2", 1, null, "")]
    public void A_save_prunes_what_neither_limit_keeps(string held, int? keep, int? days, string pruned)
    {
        var all = Samples.Snapshots(held);
        var retention = new SnapshotRetention(keep, days * TimeSpan.FromDays(1));

        AssertAre(pruned, retention.AfterSave(all, all[0].Id, Samples.Now, Samples.Now).Surplus);
    }

    [Theory]
    [InlineData(60, 0, "50")]
    [InlineData(0, 60, "50")]
    [InlineData(60, 60, "1 40 50")]
    public void A_save_prunes_by_age_only_what_is_old_by_ring_time_and_by_its_machine(
        int ringLead, int machineLead, string pruned)
    {
        var all = Samples.Snapshots("0 1 40 50");
        var retention = new SnapshotRetention(Keep: null, TimeSpan.FromDays(30));

        var plan = retention.AfterSave(all, all[0].Id, Samples.Now.AddDays(ringLead), Samples.Now.AddDays(machineLead));

        AssertAre(pruned, plan.Surplus);
    }

    [Theory]
    [InlineData("0:empty 1 2", false, "", "1 2")]
    [InlineData("0:empty 1:empty 2:empty 3", false, "1 2", "3")]
    [InlineData("0:under-half 1", false, "", "1")]
    [InlineData("0:over-half 1", false, "1", "")]
    [InlineData("0 1:empty 2", false, "1 2", "")]
    [InlineData("0:empty 1 2", true, "1 2", "")]
    public void Snapshots_from_before_a_sharp_drop_stay(string stored, bool accepted, string pruned, string spared)
    {
        var all = Samples.Snapshots(stored);

        var plan = new SnapshotRetention(1, null) { AcceptsDrop = accepted }.ForEachSeries(all, Samples.Now);

        AssertAre(pruned, plan.Surplus);
        AssertAre(spared, plan.Spared.Select(pair => pair.Old));
    }

    [Theory]
    [InlineData("8 9", "9")]
    [InlineData("6 7:other-ring 8 9:other-ring", "8 9")]
    [InlineData("7:damaged 8 9", "9")]
    [InlineData("7:doomed 8", "")]
    [InlineData("7:unreadable 8:no-ring 9:no-ring", "")]
    public void Pruning_by_age_leaves_the_newest_good_snapshot_of_each_series(string held, string pruned) => AssertAre(
        pruned,
        new SnapshotRetention(null, TimeSpan.FromDays(1)).ForEachSeries(Samples.Snapshots(held), Samples.Now).Surplus);

    [Theory]
    [InlineData("1:unfinished", true, true)]
    [InlineData("0:marked", true, false)]
    [InlineData("8:running", false, true)]
    [InlineData("-1:unfinished", false, false)]
    [InlineData("8:unreadable", false, false)]
    [InlineData("8:doomed", false, false)]
    public void Remains_go_when_they_are_idle_or_a_later_save_needs_their_room(string held, bool isIdle, bool yields)
    {
        var snapshot = Samples.Snapshots(held)[0];

        Assert.Equal(isIdle, SnapshotRetention.IsAbandoned(snapshot, Samples.Now));
        Assert.Equal(yields, SnapshotRetention.YieldsTo(snapshot, SnapshotNames.Id(Samples.Now, 0)));
    }

    private static void AssertAre(string expected, IEnumerable<StoredSnapshot> snapshots) =>
        Assert.Equal(Samples.Snapshots(expected).Select(one => one.Id), snapshots.Select(one => one.Id));
}
