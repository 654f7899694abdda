using KvCommands.Snapshots.Archive;

namespace KvCommands.Tests.Snapshots.Archive;

public sealed class PrefixHistoryTests : ArchiveTest
{
    [Fact]
    public async Task Each_point_with_changes_has_a_row_with_the_point_before_it()
    {
        using var writer = await Begin();
        var first = Point(writer, "k/old=1");
        var good = Point(writer, "k/1=good other=1");
        var idle = Point(writer, "k/1=good -k/never other=2");
        var bad = Point(writer, "k/4=bad k/1=worse k/1=bad -k/old k/2=bad");

        Assert.Equal([(bad, 3, 1, "k/1 k/2 k/4", idle), (good, 1, 0, "k/1", first)], History("k/"));
        Assert.Equal([bad], History("k/", since: bad).Select(row => row.Point));
    }

    [Fact]
    public async Task A_change_counts_at_the_first_point_that_holds_it_by_its_images()
    {
        using var writer = await Begin();
        var first = Point(writer);
        var early = Point(writer, "b=1 c=1", corrections: "a=5 b=0 c=0");
        var late = Point(writer, "a=5");

        Assert.Equal([(late, 2, 0, "b c", early), (early, 1, 0, "a", first)], History(""));
    }

    [Fact]
    public async Task Chains_that_overlap_repeat_no_row_and_a_gap_hides_no_change()
    {
        using var old = await Begin();
        var first = Point(old);
        using var next = await Begin();
        Point(next, "a=1");
        var shared = Point(old, "a=1");
        var last = Point(next);
        (Source.Values["a"], Source.Values["b"]) = ("1", "2");
        Source.Values.Remove("c");
        using var afterGap = await Begin();
        var resumed = Point(afterGap);

        Assert.Equal([(resumed, 1, 1, "b c", last), (shared, 1, 0, "a", first)], History(""));
        Assert.Equal([(resumed, 1, 1, "b c", last)], History("", since: resumed));
    }

    [Fact]
    public void A_row_names_a_few_keys_which_cannot_steer_the_terminal()
    {
        var row = new PointSummary(Samples.Now.AddSeconds(5), 38, 2, ["a", "\e"], Samples.Now);

        Assert.Matches(@"^\S+05\.000Z +38 +2  \S+00\.000Z  a, \\x1b and 38 more$", HistoryText.RowOf(row));
        Assert.Contains("""Z","puts":38,"deletes":2,"keys":["a","\u001B"],"undoAt":"2""", HistoryText.JsonOf(row));
    }

    [Theory]
    [InlineData("place")]
    [InlineData("place key --prefix k/")]
    [InlineData("place key --since 2030-01-31T12:00:00Z")]
    [InlineData("place --prefix -x")]
    public void An_unclear_line_is_refused(string line)
    {
        var refusal = Assert.Throws<CommandFailure>(
            () => HistoryCommand.SubjectIn(HistoryCommand.Create().Parse(line), line.Split(' ')));

        Assert.Equal(2, refusal.Code);
    }

    private List<(DateTimeOffset Point, int, int, string, DateTimeOffset)> History(
        string prefix, DateTimeOffset? since = null) =>
    [
        .. new PrefixHistory(Store, prefix, Progress).Read(Catalog.List(), since)
            .Select(row => (row.Point, row.Puts, row.Deletes, string.Join(' ', row.Keys), row.UndoAt)),
    ];
}
