using KvNode.Commands.Data;
using KvNode.Commands.Snapshots.Layout;

namespace KvNode.Tests.Commands.Snapshots;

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
    [InlineData("0 1 2 3", 3, 1, "3")]
    [InlineData("0 1:other-ring 2:other-prefix 3 4 8:other-ring 9:unreadable", 2, null, "4")]
    [InlineData("0 1:damaged 2:unfinished 3 4:damaged", 2, null, "4")]
    [InlineData("0 6:unfinished 7:unfinished 8:running", 9, null, "7")]
    [InlineData("0 -1 1", 1, null, "1")]
    [InlineData("0:no-ring 1:no-ring 2", 1, null, "")]
    public void A_save_prunes_what_neither_limit_keeps(string held, int? keep, int? days, string pruned)
    {
        var all = Samples.Snapshots(held);
        var retention = new SnapshotRetention(keep, days * TimeSpan.FromDays(1));

        Assert.Equal(
            Samples.Snapshots(pruned).Select(snapshot => snapshot.Id),
            retention.Surplus(all, all[0].Id, all[0].Manifest!).Select(snapshot => snapshot.Id));
    }
}
