using KvMessages;
using KvNode.Ranges;
using KvNode.Replica.Partitions;

namespace KvNode.Tests.Ranges;

/// <summary>The reader with a table in memory.</summary>
public sealed class RangeReaderTests : ActorTest
{
    private static readonly TimeSpan Long = TimeSpan.FromMinutes(1);

    private readonly MemoryTable _table = new();
    private readonly ReaderPool _readers;

    public RangeReaderTests()
        : base(TestConfig.Local) => _readers = new ReaderPool(_table, 2);

    [Fact]
    public void Pages_of_one_range_come_from_one_snapshot()
    {
        _table.Put(Rows(0, 10));
        _table.Put(RangeSamples.Of("k04", 9));
        var reader = Reader(keepsSnapshot: true);

        var first = Ask(reader, Page(3));
        // Whatever is flushed, written or deleted now is not seen.
        _table.Put(Rows(10, 20));
        _table.Put(RangeSamples.Of("k05", 7));
        _table.Put(RangeSamples.Of("k06", 9, kind: 5));
        var second = Ask(reader, Page(100) with { Start = first.Next!, AfterStart = true });

        Assert.Equal(Keys(0, 3), first.Entries.Select(entry => entry.Key.ToString()));
        Assert.Equal(Keys(3, 10), second.Entries.Select(entry => entry.Key.ToString()));
        Assert.Equal([1, 9, 1, 1], second.Entries.Take(4).Select(entry => (int)entry.Version.Value));
        Assert.Null(second.Next);
        // The reader answers first, and then closes its cursor.
        AwaitAssert(() => Assert.Equal((1, 0), (_table.Scans, _table.Cursors)));
    }

    [Fact]
    public void A_page_with_values_does_not_continue_a_scan_for_keys()
    {
        _table.Put(Rows(0, 10));
        var reader = Reader(keepsSnapshot: true);

        var first = Ask(reader, Page(1) with { KeysOnly = true });
        var second = Ask(reader, Page(1) with { Start = first.Next!, AfterStart = true, KeysOnly = true });
        Assert.Equal(1, _table.Scans);

        Ask(reader, Page(1) with { Start = second.Next!, AfterStart = true });
        Assert.Equal(2, _table.Scans);
    }

    [Fact]
    public void A_snapshot_that_is_too_old_is_given_back_and_the_range_goes_on_from_a_new_one()
    {
        _table.Put(Rows(0, 10));
        var reader = Reader(keepsSnapshot: true, snapshotAge: TimeSpan.FromMilliseconds(20));

        var first = Ask(reader, Page(3));
        AwaitCondition(() => _table.Cursors == 0);
        _table.Put(Rows(10, 12));
        var second = Ask(reader, Page(100) with { Start = first.Next!, AfterStart = true });

        Assert.Equal(Keys(3, 12), second.Entries.Select(entry => entry.Key.ToString()));
    }

    [Fact]
    public void A_range_beyond_the_limit_keeps_no_snapshot_until_another_has_ended()
    {
        _table.Put(Rows(0, 10));
        var (first, second) = (Reader(keepsSnapshot: true), Reader(keepsSnapshot: true));
        var begun = Next(first, Ask(first, Page(1)), 1);

        var page = Next(second, Ask(second, Page(1)), 1);
        AwaitAssert(() => Assert.Equal((3, 1), (_table.Scans, _table.Cursors)));

        Next(first, begun, 100);
        AwaitCondition(() => _table.Cursors == 0);
        Next(second, Next(second, page, 1), 1);
        Assert.Equal(4, _table.Scans);

        ScannedPage Next(IActorRef reader, ScannedPage last, int entries) =>
            Ask(reader, Page(entries) with { Start = last.Next!, AfterStart = true });
    }

    [Fact]
    public void A_reader_of_single_pages_holds_nothing_between_them()
    {
        _table.Put(Rows(0, 10));
        var reader = Reader(keepsSnapshot: false);

        var first = Ask(reader, Page(3));
        // The reader answers first, and then closes its cursor.
        AwaitAssert(() => Assert.Equal(0, _table.Cursors));
        Ask(reader, Page(3) with { Start = first.Next!, AfterStart = true });

        Assert.Equal((2, 1), (_table.Scans, _table.Readers));
    }

    [Fact]
    public void Another_range_on_the_same_reader_takes_another_snapshot()
    {
        _table.Put(Rows(0, 10));
        var reader = Reader(keepsSnapshot: true);
        var first = Ask(reader, Page(3));

        var other = Ask(reader, Page(3) with { Start = first.Next!, AfterStart = true, End = Key.Of("k05") });

        Assert.Equal(Keys(3, 5), other.Entries.Select(entry => entry.Key.ToString()));
        Assert.Equal(2, _table.Scans);
    }

    [Fact]
    public void Concurrent_requests_are_answered_one_after_the_other()
    {
        _table.Put(Rows(0, 10));
        var reader = Reader(keepsSnapshot: false);

        for (var i = 0; i < 20; i++)
            reader.Tell(Page(100), TestActor);

        for (var i = 0; i < 20; i++)
            Assert.Equal(10, ExpectMsg<ScannedPage>().Entries.Count);
    }

    [Fact]
    public void A_damaged_row_fails_the_page_that_meets_it_and_its_reader_is_closed()
    {
        _table.Put(Rows(0, 10));
        _table.Damaged = Key.Of("k05");
        var reader = Reader(keepsSnapshot: true);

        reader.Tell(Page(100), TestActor);
        Assert.Equal($"the row of {_table.Damaged} is damaged", ExpectMsg<ReplicaFailed>().Reason);
        Assert.Equal((0, 0), (_table.Cursors, _table.Readers));

        _table.Damaged = null;
        Assert.Equal(10, Ask(reader, Page(100)).Entries.Count);
    }

    [Fact]
    public void A_reader_that_is_stopped_gives_back_its_snapshot()
    {
        _table.Put(Rows(0, 10));
        var reader = Reader(keepsSnapshot: true);
        Ask(reader, Page(3));
        Assert.Equal(1, _table.Cursors);

        Sys.Stop(reader);

        AwaitCondition(() => _table.Cursors == 0);
    }

    private static ScanPage Page(int entries) => RangeSamples.Page(RangeSamples.Now, entries, 1 << 20);

    private static string[] Keys(int from, int to) => [.. Enumerable.Range(from, to - from).Select(i => $"k{i:D2}")];

    private static IEnumerable<Entry> Rows(int from, int to) => Keys(from, to).Select(key => RangeSamples.Of(key, 1));

    private ScannedPage Ask(IActorRef reader, ScanPage page)
    {
        reader.Tell(page, TestActor);
        return ExpectMsg<ScannedPage>();
    }

    private IActorRef Reader(bool keepsSnapshot, TimeSpan? snapshotAge = null) =>
        Sys.ActorOf(RangeReader.Props(
            new RangeSource
            {
                Late = new LateRequests(Sys.Scheduler),
                Readers = _readers,
                Settings = new RangeSettings(1, 1 << 20, 1000, snapshotAge ?? Long, Long, Long, Threads: 1),
                Slow = new SlowSources(),
                Rechecker = ActorRefs.Nobody,
            },
            keepsSnapshot));
}
