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
    [InlineData("b", false, true)]
    [InlineData("c", false, true)]
    [InlineData("d", false, false)]
    [InlineData("d", true, true)]
    [InlineData("f", false, false)]
    [InlineData("f", true, false)]
    [InlineData("g", false, true)]
    public void A_write_into_a_run_ends_it_unless_it_purges_an_inner_row(string key, bool isPurge, bool isKept)
    {
        Add(Known);

        Write(isPurge ? Purge(key, 2) : Put(key, 2));

        Assert.Equal(isKept ? Known : null, RunAhead("c"));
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

        Write(Put("d", 2), () => Assert.Null(RunAhead("c")));
    }

    [Fact]
    public void A_scan_that_begins_during_a_write_adds_no_run_around_it()
    {
        Write(Put("d", 2), () => Add(Known));

        Assert.Null(RunAhead("c"));
    }

    [Fact]
    public void A_scan_gets_no_run_that_is_newer_than_its_rows_or_ends_outside_its_range()
    {
        using var older = _runs.Begin(First, null);
        using var shorter = _runs.Begin(First, Known.Last.Key);
        Write(Tombstone("d", 2));
        Add(Known);
        using var newerAndShorter = _runs.Begin(First, Known.Last.Key);

        Assert.All([older, shorter, newerAndShorter], scan => Assert.Null(scan.RunAhead(First)));
    }

    [Fact]
    public void Runs_that_touch_are_joined_up_to_the_longest_and_one_that_overlaps_replaces_the_other()
    {
        Add(Known);
        Add(RunOf("f", "h"));
        Add(RunOf("h", "k") with { Rows = TombstoneRuns.Longest });
        Add(RunOf("i", "m"));

        var joined = RunAhead("a")!;
        Assert.Equal((Known.After, Tombstone("h", 1)), (joined.After, joined.Last));
        Assert.All([Known.Last, joined.Last], row => Assert.True(joined.Partitions.Contains(row.Key.Partition)));
        Assert.Equal(Key.Of("i"), RunAhead("h")!.After);
    }

    [Fact]
    public void Short_runs_and_those_beyond_the_capacity_take_no_memory()
    {
        Add(Known with { Rows = TombstoneRuns.Shortest - 1 });
        Assert.Null(RunAhead("a"));

        for (var i = 0; i <= TombstoneRuns.Capacity; i++)
            Add(RunOf($"b{i:d4}a", $"b{i:d4}b"));

        Assert.Null(RunAhead("a"));
    }

    private static TombstoneRun RunOf(string after, string last)
    {
        var partitions = new PartitionSet();
        partitions.Add(Key.Of(last).Partition);
        return new(Key.Of(after), Tombstone(last, 1), TombstoneRuns.Shortest, partitions);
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
