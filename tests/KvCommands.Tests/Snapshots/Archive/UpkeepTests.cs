using System.Text.Json.Nodes;
using KvPlatform;

namespace KvCommands.Tests.Snapshots.Archive;

/// <summary>How a follower's snapshots are listed and pruned.</summary>
public sealed class UpkeepTests : ArchiveTest
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public async Task Only_a_snapshot_of_a_follower_is_listed_with_points()
    {
        using var writer = await Begin();
        var (first, last) = (Point(writer), Point(writer));
        await Save();

        var lines = SnapshotText.JsonLines(SnapshotListCommand.Describe(Store)).Split('\n');

        var followed = JsonNode.Parse(lines[0])!;
        Assert.Equal(
            [Cells.Time(first), Cells.Time(last), Cells.Time(last.AddMilliseconds(-1001))],
            new[] { "firstPoint", "lastPoint", "completeUntil" }.Select(name => (string?)followed[name]));
        Assert.DoesNotContain("Point", lines[1]);
        Assert.Contains(Cells.Time(last), SnapshotText.Table(SnapshotListCommand.Describe(Store)));
        Assert.DoesNotContain("followed", File.ReadAllText(Store.PathOf(Ids.Last(), SnapshotNames.Manifest)));
    }

    [Theory]
    [InlineData("dead")]
    [InlineData("hole")]
    [InlineData("damaged")]
    [InlineData("no part")]
    [InlineData("cut off")]
    public async Task The_lag_is_too_long_unless_an_unbroken_chain_is_recent(string fault)
    {
        using var writer = await Begin();
        Point(writer);
        Time.Advance(Minute);
        Point(writer);
        Point(writer);
        RequireRecent();

        Time.Advance(fault == "dead" ? Minute : TimeSpan.Zero);
        if (fault == "hole")
            File.Delete(PathOf(writer.Id, 2));
        if (fault == "damaged")
            File.WriteAllText(PathOf(writer.Id, 3), "rot");
        if (fault == "cut off")
            File.WriteAllBytes(PathOf(writer.Id, 2), File.ReadAllBytes(PathOf(writer.Id, 2))[..100]);
        if (fault == "no part")
            File.Delete(Store.PathOf(writer.Id, SnapshotNames.Part(1)));

        Assert.Equal(ExitCode.Degraded, Assert.Throws<CommandFailure>(RequireRecent).Code);
        Assert.Equal(fault != "dead", SnapshotText.Table(SnapshotListCommand.Describe(Store)).Contains("damaged"));
    }

    [Fact]
    public async Task A_probe_of_an_intact_chain_reads_only_its_last_file_also_after_a_restart()
    {
        using var first = await Begin();
        Point(first, "a=1");
        Point(first);
        using var second = Fork(first.Id);
        Point(second);
        var calls = new List<string>();

        SnapshotListCommand.DescribeRecent(new WatchedStore(Store, Time) { Before = calls.Add }, Minute, Time);

        Assert.Contains(".changes/00000003", Assert.Single(calls, call => call.Contains(".changes/")));
    }

    [Fact]
    public async Task A_probe_of_the_lag_looks_no_further_back_than_a_recent_point()
    {
        using var older = await Begin();
        Point(older);
        using var current = await Begin();
        Point(current);
        using var next = await Begin();

        var listed = SnapshotListCommand.DescribeRecent(Store, Minute, Time);

        Assert.Equal([current.Id, next.Id], listed.Select(snapshot => snapshot.Id));
    }

    [Fact]
    public async Task A_point_that_is_dated_in_the_future_does_not_hide_a_dead_follower()
    {
        using var writer = await Begin();
        writer.EndPoint(writer.BeginPoint(), Samples.Now.AddYears(1), Samples.Now.AddYears(1));
        Time.Advance(2 * Minute);

        Assert.Throws<CommandFailure>(RequireRecent);
    }

    [Fact]
    public async Task A_snapshot_goes_with_its_changes_once_its_last_point_is_old()
    {
        using var old = await Begin();
        Time.Advance(TimeSpan.FromDays(2));
        Point(old);
        using var next = await Begin();
        Point(next);
        Prune(next.Id);
        Assert.Equal([old.Id, next.Id], Ids);

        Time.Advance(TimeSpan.FromDays(1) + Minute);
        Prune(next.Id);

        Assert.Equal([next.Id, $"{next.Id}.changes"], Store.Folders().Order(StringComparer.Ordinal));
    }

    [Theory]
    [InlineData("no point")]
    [InlineData("a save")]
    [InlineData("another ring")]
    [InlineData("an emptied ring")]
    [InlineData("a jump of ring time")]
    public async Task Old_points_are_not_pruned_for(string successor)
    {
        using var old = await Begin();
        Point(old, "a=1");
        var jump = successor == "a jump of ring time" ? TimeSpan.FromDays(2) : TimeSpan.Zero;
        Time.Advance(TimeSpan.FromDays(2) - jump);
        Source.Identity = successor == "another ring" ? "other" : Source.Identity;
        if (successor == "an emptied ring")
            Source.Values.Clear();

        using var next = successor == "a save" ? null : await Begin();
        if (next is not null && successor != "no point")
            Point(next);
        Prune(next?.Id ?? (await Save(keep: 1)).Id, jump);

        Assert.Equal("a=1 b=0 c=0", StateAt(id: old.Id));
    }

    [Fact]
    public async Task Changes_without_their_snapshot_are_remains_that_a_later_save_removes()
    {
        using var writer = await Begin();
        Point(writer);
        Directory.Delete(Path.Combine(Store.Name, writer.Id), recursive: true);
        Assert.Equal(SnapshotStatus.Unfinished, Catalog.Get(writer.Id).Status);

        Time.Advance(TimeSpan.FromHours(12));
        var saved = await Save();

        Assert.Equal([saved.Id], Store.Folders());
    }

    [Fact]
    public void A_file_that_could_not_be_stored_leaves_nothing_behind()
    {
        Directory.CreateDirectory(Store.PathOf("id", "taken"));

        Assert.NotNull(Record.Exception(() => Store.Write("id", "taken", new byte[100])));

        Assert.Empty(Store.Files("id"));
    }

    [Fact]
    public void A_first_file_that_could_not_be_stored_leaves_no_folder()
    {
        // The partial file is written, but cannot get this name.
        Assert.NotNull(Record.Exception(() => Store.Write("id", ".", new byte[100])));

        Assert.Empty(Store.Folders());
    }

    private void RequireRecent() => SnapshotListCommand.RequireRecent(
        SnapshotListCommand.DescribeRecent(Store, Minute, Time), Minute, Time.GetUtcNow(), Store.Name);

    private void Prune(string id, TimeSpan ringLead = default)
    {
        var (snapshots, now) = (Catalog.List(), Time.GetUtcNow());
        var retention = new SnapshotRetention(Keep: null, TimeSpan.FromDays(1));
        var plan = retention.AfterSave(snapshots, id, now + ringLead, now);
        new SnapshotPruner(Store, Said.WriteLine).Prune(snapshots, plan);
    }
}
