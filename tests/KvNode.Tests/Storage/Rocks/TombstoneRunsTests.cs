using KvMessages;
using KvNode.Storage.Rocks;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Rocks;

public sealed class TombstoneRunsTests
{
    private static readonly Key First = Key.Of("a");
    private static readonly TombstoneRun Known = RunOf("c", "f");

    private readonly TombstoneRuns _runs = new();

    [Theory]
    [InlineData("b", "(c,f]")]
    [InlineData("c", "(c,f]")]
    [InlineData("d", "(c,d) (d,f]")]
    [InlineData("f", "(c,f)")]
    [InlineData("g", "(c,f]")]
    public void A_value_cuts_its_key_out_of_a_run(string key, string left)
    {
        Add(Known);

        Write(Put(key, 2));

        Assert.Equal(left, Runs());
    }

    [Theory]
    [InlineData("d", false, "(c,f]")]
    [InlineData("d", true, "(c,f]")]
    [InlineData("f", false, "(c,f)")]
    [InlineData("f", true, "(c,f)")]
    public void A_tombstone_or_a_purge_costs_a_run_at_most_its_last_row(string key, bool isPurge, string left)
    {
        Add(Known);

        Write(isPurge ? Purge(key, 2) : Tombstone(key, 2));

        Assert.Equal(left, Runs());
    }

    [Fact]
    public void A_run_gets_the_partition_of_a_new_tombstone()
    {
        var written = Tombstone("d", 2);
        Add(Known);

        Write(written);

        Assert.True(RunAhead("c")!.Partitions.Contains(written.Key.Partition));
        Assert.False(Known.Partitions.Contains(written.Key.Partition));
    }

    [Theory]
    [InlineData("b", true)]
    [InlineData("d", false)]
    [InlineData("f", false)]
    [InlineData("g", true)]
    public void A_scan_adds_no_run_that_was_written_to_since_it_began(string key, bool isAdded)
    {
        using var scan = _runs.Begin(Known.After, null);
        Write(Put(key, 2));

        scan.Add(Known);

        Assert.Equal(isAdded ? Known : null, RunAhead("c"));
    }

    [Fact]
    public void A_scan_that_begins_during_a_write_gets_no_run_around_it()
    {
        Add(Known);

        Write(Put("d", 2), () => Assert.Equal("(c,d)", Runs()));
    }

    [Fact]
    public void A_scan_that_begins_during_a_write_adds_no_run_around_it()
    {
        Write(Put("d", 2), () => Add(Known));

        Assert.Null(RunAhead("c"));
    }

    [Fact]
    public void A_scan_gets_no_part_of_a_run_that_is_newer_than_its_rows_or_outside_its_range()
    {
        using var older = _runs.Begin(First, null);
        using var shorter = _runs.Begin(First, Known.End);
        Write(Tombstone("d", 2));
        Add(Known);
        using var newerAndShorter = _runs.Begin(First, Known.End);
        using var before = _runs.Begin(First, Known.After);

        Assert.Equal(["(c,d)", "(c,d)", "(c,f)", ""], new[] { older, shorter, newerAndShorter, before }.Select(Runs));
    }

    [Theory]
    [InlineData("g", "(c,d] (e,f]")]
    [InlineData("d", "(c,d) (d,e) (e,f]")]
    public void A_cut_run_takes_its_last_row_from_a_scan_unless_that_was_written_since(string key, string left)
    {
        Add(Known);
        Write(Put("e", 2));
        using var scan = _runs.Begin(First, null);
        var cut = scan.RunAhead(First)!;
        Write(Put(key, 2));

        var ended = scan.EndAt(cut, Tombstone("d", 1));

        Assert.Equal((key == "g", left), (ended is not null, Runs()));
    }

    [Fact]
    public void Runs_that_touch_or_overlap_are_joined_however_long_or_short_they_are()
    {
        TombstoneRun[] parts = [Known, RunOf("h", "k") with { Rows = 40_000_000 }, RunOf("f", "h") with { Rows = 1 }];
        foreach (var part in parts.Append(RunOf("i", "m")).Append(RunOf("d", "e")))
            Add(part);

        Assert.Equal("(c,m]", Runs());
        Assert.All(parts, part => Assert.True(RunAhead("a")!.Partitions.Contains(part.End.Partition)));
    }

    [Fact]
    public void Runs_are_not_joined_across_a_value()
    {
        Add(Known);
        Write(Put("d", 2));

        Add(RunOf("d", "g"));
        Add(RunOf("b", "cc"));

        Assert.Equal("(b,d) (d,g]", Runs());
    }

    [Fact]
    public void A_short_run_takes_no_memory()
    {
        Add(Known with { Rows = TombstoneRuns.Shortest - 1 });

        Assert.Equal("", Runs());
    }

    [Fact]
    public void Beyond_the_capacity_a_long_run_outlasts_short_ones_but_not_for_ever()
    {
        Add(RunOf("a1", "a2") with { Rows = 4 * TombstoneRuns.Shortest });

        AddShortRuns("b", 2 * TombstoneRuns.Capacity);
        Assert.StartsWith("(a1,a2] ", Runs());
        Assert.Equal(TombstoneRuns.Capacity, Runs().Split(' ').Length);

        AddShortRuns("c", 6 * TombstoneRuns.Capacity);
        Assert.StartsWith("(c", Runs());
    }

    /// <summary>A round bracket excludes its key.</summary>
    private static string Runs(TombstoneRuns.Scan scan)
    {
        var runs = new List<string>();
        for (var run = scan.RunAhead(First); run is not null; run = scan.RunAhead(run.End))
            runs.Add($"({run.After},{run.End}{(run.Last is null ? ')' : ']')}");
        return string.Join(' ', runs);
    }

    private static TombstoneRun RunOf(string after, string last)
    {
        var partitions = new PartitionSet();
        partitions.Add(Key.Of(last).Partition);
        return new(Key.Of(after), Tombstone(last, 1), TombstoneRuns.Shortest, partitions);
    }

    private string Runs()
    {
        using var scan = _runs.Begin(First, null);
        return Runs(scan);
    }

    private void AddShortRuns(string prefix, int count)
    {
        for (var i = 0; i < count; i++)
            Add(RunOf($"{prefix}{i:d4}a", $"{prefix}{i:d4}b"));
    }

    private void Write(Entry entry, Action? meanwhile = null) => _runs.Write([entry], () => meanwhile?.Invoke());

    private void Add(TombstoneRun run)
    {
        using var scan = _runs.Begin(First, null);
        scan.Add(run);
    }

    private TombstoneRun? RunAhead(string key)
    {
        using var scan = _runs.Begin(First, null);
        return scan.RunAhead(Key.Of(key));
    }
}
