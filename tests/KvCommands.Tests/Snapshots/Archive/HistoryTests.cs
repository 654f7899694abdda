using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class HistoryTests : ArchiveTest
{
    [Fact]
    public async Task Each_state_comes_once_newest_first_with_the_last_point_before_it()
    {
        using var writer = await Begin();
        var first = Point(writer);
        Point(writer, "a=good b=other");
        var good = Point(writer, "a=good");
        var bad = Point(writer, "a=bad");
        Point(writer, "-a -a");

        Assert.Equal([("deleted", bad), ("bad", good), ("good", first), ("0", null)], History("a"));
        Assert.Equal("a=bad b=other c=0", StateAt(bad));
    }

    /// <param name="points">Each has its changes, and after a slash its images. The point 0 precedes them.</param>
    /// <param name="rows">Each state, with the number of the point that undoes it.</param>
    [Theory]
    [InlineData("a", "/a=5,a=5 a=4", "4@1 5@0 0@")]
    [InlineData("a", "/a=5,a=4", "4@1 5@0 0@")]
    [InlineData("a", "a=1 a=2/a=1,", "2@1 1@0 0@")]
    [InlineData("a", "a=1 a=2/a=1", "1@0 0@")]
    [InlineData("a", "a=1,a=2/a=1,,a=3", "3@3 2@2 1@0 0@")]
    [InlineData("a", "a=1,-a/a=1,", "deleted@2 1@0 0@")]
    [InlineData("a", "/-a,-a a=1", "1@1 deleted@0 0@")]
    [InlineData("a", "a=1/-a,a=2", "2@1 deleted@0 0@")]
    [InlineData("a", "a=1 a=2/a=1,a=3 a=4", "4@1 3@1 2@1 1@0 0@")]
    [InlineData("a", "a=1 a=2/-a,-a a=3", "3@1 deleted@0 0@")]
    [InlineData("d", "d=1/-d,,-d", "deleted@2 1@1")]
    public async Task A_point_holds_its_image_and_not_its_last_change(string key, string points, string rows)
    {
        using var writer = await Begin();
        List<DateTimeOffset?> times = [Point(writer)];
        foreach (var parts in points.Split(',').Select(point => $"{point}/".Split('/')))
            times.Add(Point(writer, parts[0], parts[1]));

        var history = History(key).Select(row => $"{row.Item1}@{(row.Item2 is null ? "" : times.IndexOf(row.Item2))}");

        Assert.Equal(rows, string.Join(' ', history));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_image_of_a_first_point_is_undone_by_the_earlier_chain(bool seesTransaction)
    {
        using var old = await Begin();
        Point(old);
        using var next = await Begin();
        var before = Point(old);
        var begun = Point(next, corrections: "a=5");
        Point(old, seesTransaction ? "a=4" : "a=5");
        Point(next, "a=4");

        Assert.Equal(("5", before), History("a")[1]);
        Assert.Equal("a=5 b=0 c=0", StateAt(begun));
    }

    [Fact]
    public async Task An_expiry_that_was_shortened_is_a_change_but_one_that_was_extended_is_none()
    {
        using var writer = await Begin();
        var points = new List<DateTimeOffset> { Point(writer) };
        foreach (var days in new[] { 20, 30, 1, 40 })
        {
            writer.Add(new("d", [49], Samples.Now.AddDays(days)));
            points.Add(Point(writer));
        }

        Assert.Equal([("1", points[2]), ("1", points[0])], History("d"));
    }

    [Fact]
    public async Task A_key_has_no_history_from_before_it_was_created()
    {
        using var writer = await Begin();
        var before = Point(writer, "-d -e");
        Point(writer, "d=1");

        Assert.Equal([("1", before)], History("d"));
        Assert.Empty(History("e"));
    }

    [Fact]
    public async Task Changes_that_two_chains_and_a_snapshot_share_are_not_repeated()
    {
        using var old = await Begin();
        var first = Point(old);
        var last = Point(old, "a=1");
        Source.Values["a"] = "3";
        using var next = await Begin();
        Point(old, "a=2 a=3");
        var resumed = Point(next, "a=2 a=3");
        Point(next, "a=4");

        Assert.Equal([("4", resumed), ("3", last), ("2", last), ("1", first), ("0", null)], History("a"));
    }

    [Fact]
    public async Task During_a_save_the_earlier_chain_tells_the_points_and_the_overlap_is_not_repeated()
    {
        using var old = await Begin();
        var first = Point(old);
        Source.Values["a"] = "2";
        using var next = await Begin();
        var one = Point(old, "a=1");
        Point(old, "a=2");
        var begun = Point(next, "a=2");
        Change[] overlap = [new("a", "3"u8.ToArray()) { Version = new(ulong.MaxValue - 1) }, new("a", Value: null)];
        Array.ForEach(overlap, old.Add);
        Point(old);
        Array.ForEach(overlap, next.Add);
        Point(next);

        Assert.Equal([("deleted", begun), ("3", begun), ("2", one), ("1", first), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_missing_file_hides_only_the_changes_after_it_and_is_named()
    {
        using var writer = await Begin();
        Point(writer, "a=1");
        Point(writer, "a=2");
        Point(writer, "a=3");
        File.Delete(PathOf(writer.Id, 2));

        Assert.Equal([("1", null), ("0", null)], History("a"));
        Assert.Contains("Some changes are left out", Said.ToString());
    }

    [Fact]
    public async Task A_change_between_two_chains_is_undone_by_the_last_point_of_the_earlier()
    {
        using var old = await Begin();
        var last = Point(old);
        Source.Values.Remove("a");
        using var next = await Begin();
        Point(next);

        Assert.Equal([("deleted", last), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_saved_value_is_not_listed_as_a_return_from_a_change_that_the_earlier_chain_has_too()
    {
        using var old = await Begin();
        var before = Point(old);
        using var next = await Begin();
        Point(old, "a=1");
        Point(next, "a=1");

        Assert.Equal([("1", before), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_change_is_listed_once_although_a_later_point_of_another_chain_lacks_it()
    {
        using var old = await Begin();
        var before = Point(old);
        using var next = await Begin();
        Point(old, "a=1");
        var first = Point(next, cutAt: before.AddSeconds(2));
        Point(next, "a=1");

        Assert.Equal([("1", first), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_put_is_listed_once_although_the_chain_between_two_others_has_only_its_deletion()
    {
        using var old = await Begin();
        Point(old);
        using var middle = await Begin();
        using var next = await Begin();
        var before = Point(middle);
        Point(old, "a=1");
        Point(middle, "-a");
        var first = Point(next, cutAt: before);
        Point(middle);
        Point(next, "a=1 -a");

        Assert.Equal([("deleted", first), ("1", first), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_change_is_listed_although_the_earlier_chain_ends_later_and_lacks_it()
    {
        using var old = await Begin();
        var before = Point(old);
        using var next = await Begin();
        var first = Point(next, "a=mistake");
        old.EndPoint(old.BeginPoint(), completeUntil: before, first.AddSeconds(1));
        Point(next);

        Assert.Equal([("mistake", before), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_saved_value_is_not_listed_as_a_return_from_a_change_that_only_the_earlier_chain_has_yet()
    {
        using var old = await Begin();
        var before = Point(old);
        using var next = await Begin();
        Point(old, "a=1");
        Point(next, cutAt: before.AddSeconds(2));

        Assert.Equal([("1", before), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_point_that_was_cut_during_the_save_undoes_no_change_that_its_saved_value_may_follow()
    {
        using var old = await Begin();
        var before = Point(old);
        Time.Advance(TimeSpan.FromSeconds(1));
        Add(old, "a=1 a=2");
        Source.Values["a"] = "2";
        using var next = await Begin();
        Point(next, cutAt: before);
        Point(next, "a=1 a=2");

        Assert.Equal([("2", before), ("1", before), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_hidden_transaction_that_got_its_version_before_the_cut_is_listed_once()
    {
        using var writer = await Begin();
        Point(writer);
        Add(writer, "d=1");
        var hiding = Point(writer, corrections: "-d");
        Point(writer);

        Assert.Equal([("1", hiding)], History("d"));
    }

    [Fact]
    public async Task A_snapshot_is_not_read_if_the_earlier_chain_has_run_beside_its_save()
    {
        using var old = await Begin();
        var before = Point(old);
        Point(old, "a=1");
        Source.Values["a"] = "1";
        using var next = await Begin();
        Point(old);
        Point(next);
        File.Delete(Directory.GetFiles(Path.Combine(Store.Name, next.Id), "*.gz").Single());

        Assert.Equal([("1", before), ("0", null)], History("a"));
    }

    [Fact]
    public async Task A_chain_whose_first_file_is_missing_is_named()
    {
        using var old = await Begin();
        Point(old);
        using var next = await Begin();
        Point(next);
        Point(next, "a=1");
        File.Delete(PathOf(next.Id, 1));

        Assert.Equal([("0", null)], History("a"));
        Assert.Contains("Some changes are left out", Said.ToString());
    }

    [Fact]
    public async Task Of_several_rings_that_with_the_newest_point_is_read_and_the_others_are_mentioned()
    {
        using var lost = await Begin();
        Point(lost);
        Source.Identity = "restored";
        using var first = await Begin();
        Point(first);
        using var second = await Begin();
        Point(second);

        var chosen = SnapshotChoice.OfLatestRing([.. Catalog.List()], Said.WriteLine);

        Assert.Equal([first.Id, second.Id], chosen.Select(snapshot => snapshot.Id));
        Assert.Contains($"such as {lost.Id}", Said.ToString());
    }

    [Fact]
    public async Task A_long_chain_is_read_by_a_few_threads()
    {
        using var writer = await Begin();
        for (var point = 0; point < 100; point++)
            Point(writer);
        var threads = new HashSet<Thread>();
        var store = new WatchedStore(Store, Time) { Before = _ => threads.Add(Thread.CurrentThread) };

        Assert.Single(new KeyHistory(store, "a", Progress).Read(Catalog.List()));
        Assert.InRange(threads.Count, 1, 33);
    }

    [Fact]
    public void A_value_cannot_steer_the_terminal()
    {
        var version = new KvVersion((ulong)Samples.Now.ToUnixTimeMilliseconds() << 20);
        var state = new KeyState(new("k", "\e[2J\n"u8.ToArray()) { Version = version }, UndoAt: null);

        Assert.Matches(@"^put +2030-01-31T00:00:00\.000Z  - +\\x1b\[2J\\n$", HistoryText.RowOf(state));
        Assert.StartsWith("""{"valueBase64":"G1sySgo=","version":""", HistoryText.JsonOf(state));
    }

    private List<(string, DateTimeOffset?)> History(string key) =>
    [
        .. new KeyHistory(Store, key, Progress).Read(Catalog.List()).Select(state =>
            (state.Change.Value is { } value ? Encoding.UTF8.GetString(value) : "deleted", state.UndoAt)),
    ];
}
