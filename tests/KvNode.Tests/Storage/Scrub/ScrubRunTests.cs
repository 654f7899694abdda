using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Scrub;
using static KvNode.Tests.Storage.Scrub.ScriptedTable;

namespace KvNode.Tests.Storage.Scrub;

public sealed class ScrubRunTests
{
    private static readonly (string, object)[] Healthy = [.. "abcdefgh".Select(key => Good(key.ToString()))];

    [Theory]
    [InlineData(1)]
    [InlineData(40)]
    [InlineData(100_000)]
    public void A_healthy_table_is_read_once_whatever_the_size_of_a_page(int page)
    {
        var run = RunOf(new ScriptedTable(Healthy), page);

        Assert.Empty(run.Ranges);
        Assert.Equal((8, 0), (run.Rows, run.DamagedRows));
        Assert.Equal(8 * (1 + 9 + 1), run.Bytes);
    }

    [Theory]
    [InlineData("a", 1)]
    [InlineData("d", 1)]
    [InlineData("d", 100_000)]
    [InlineData("h", 40)]
    [InlineData("z", 40)]
    public void A_pass_that_begins_behind_a_key_comes_round_to_it_and_reads_each_row_once(string after, int page)
    {
        var table = new ScriptedTable([Damaged("0", "0"), .. Healthy, Damaged("i", "i")]);
        var run = new ScrubRun(page, onDamagedRow: null, Key.Of(after));

        Finish(run, table);

        Assert.Equal((10, 2), (run.Rows, run.DamagedRows));
        Assert.Equal([new(null, Key.Of("a")), new(Key.Of("h"), null)], run.Ranges.OrderBy(range => range.From));
    }

    [Fact]
    public void A_page_may_end_with_the_longest_key()
    {
        var run = RunOf(new ScriptedTable(Good("a"), Good(new string('b', Key.MaxBytes)), Good("c")), 1);

        Assert.Equal((3, 0), (run.Rows, run.DamagedRows));
    }

    [Fact]
    public void An_empty_table_is_healthy() => Assert.Empty(RunOf(new ScriptedTable(), 1).Ranges);

    [Theory]
    [InlineData(1)]
    [InlineData(30)]
    [InlineData(1_000)]
    public void The_key_of_a_damaged_row_was_between_its_good_neighbours(int page)
    {
        var table = new ScriptedTable(
            Good("a"), Good("b"), Damaged("c", "x"), Damaged("cc", null), Good("d"), Good("e"));
        var run = RunOf(table, page);

        Assert.Equal([new DamagedRange(Key.Of("b"), Key.Of("d"))], run.Ranges);
        Assert.Equal((6, 2), (run.Rows, run.DamagedRows));
    }

    [Fact]
    public void Damaged_rows_at_both_ends_may_hide_all_keys_beyond()
    {
        var run = RunOf(new ScriptedTable(Damaged("a", "a"), Good("b"), Good("c"), Damaged("d", "d")), 1);

        Assert.Equal([new DamagedRange(null, Key.Of("b")), new DamagedRange(Key.Of("c"), null)], run.Ranges);
    }

    [Fact]
    public void Where_the_structure_is_damaged_what_lies_behind_is_unknown()
    {
        var run = RunOf(new ScriptedTable(Good("a"), Damaged("b", "b"), Hole("c"), Good("d")), 1);

        Assert.Equal([new DamagedRange(Key.Of("a"), null)], run.Ranges);
        Assert.Equal(2, run.DamagedRows);
    }

    [Fact]
    public void A_page_that_cannot_be_read_is_read_again()
    {
        var table = new ScriptedTable(Good("a"), Good("b"), Damaged("c", "c"), Good("d"));
        var run = new ScrubRun(1, onDamagedRow: null);
        run.Step(table.OpenReader());
        table.Fault = new EntryTableException("the disk is gone");
        Assert.Throws<EntryTableException>(() => run.Step(table.OpenReader()));
        table.Fault = null;

        Finish(run, table);

        Assert.Equal([new DamagedRange(Key.Of("b"), Key.Of("d"))], run.Ranges);
        Assert.Equal((4, 1), (run.Rows, run.DamagedRows));
    }

    [Fact]
    public void A_page_ends_with_the_row_that_fills_it()
    {
        var table = new ScriptedTable([.. Enumerable.Range(0, 10).Select(i => Good($"k{i}", size: 89))]);
        var run = new ScrubRun(250, onDamagedRow: null);

        Assert.Equal(300, run.Step(table.OpenReader()));
        Assert.Equal(300, run.Step(table.OpenReader()));
    }

    private static ScrubRun RunOf(ScriptedTable table, long page)
    {
        var run = new ScrubRun(page, onDamagedRow: null);
        Finish(run, table);
        return run;
    }

    private static void Finish(ScrubRun run, ScriptedTable table)
    {
        for (var steps = 0; !run.IsDone; steps++)
        {
            Assert.True(steps < 1_000, "it comes to no end");
            run.Step(table.OpenReader());
        }
    }
}
