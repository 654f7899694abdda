using KvMessages;
using KvNode.Hints;
using KvTesting.Platform;

namespace KvNode.Tests.Hints;

public sealed class HintQueueTests : IDisposable
{
    private static readonly TimeSpan Window = TimeSpan.FromHours(3);

    private readonly string _folder = Directory.CreateTempSubdirectory("kv-hints-").FullName;
    private readonly ManualTime _time = new();
    private readonly HintCounters _counters = new();
    private readonly HashSet<string> _moved = [];
    private HintQueue _queue;

    public HintQueueTests() => _queue = Open();

    [Fact]
    public void Of_a_key_that_was_written_again_and_again_only_the_last_hint_is_delivered()
    {
        _queue.Append([.. Enumerable.Range(1, 30).Select(version => HintOf($"k{version % 3}", version))]);

        Assert.Equal([28, 29, 30], Deliver());
        Assert.Equal(
            (30, 3, 27), (_counters.Stored, _counters[HintOutcome.Delivered], _counters[HintOutcome.Overwritten]));
        Assert.Equal((0L, HintBacklog.None), (_counters.Dropped, _counters.PendingFor("b:1")));
    }

    [Fact]
    public void Overwritten_hints_are_skipped_after_a_restart_too()
    {
        _queue.Append([HintOf("k", 1), HintOf("l", 2), HintOf("k", 3)]);
        _queue.Sync();
        _queue.Dispose();
        _queue = Open();

        Assert.Equal(3, _counters.PendingFor("b:1").Count);
        Assert.Equal([2, 3], Deliver());
    }

    [Fact]
    public void An_undelivered_hint_keeps_its_creation_time()
    {
        _queue.Append([HintOf("k", 1), HintOf("l", 2)]);
        var page = _queue.Read(10, 1_000);
        _time.Milliseconds += 60_000;

        _queue.Settle(page, [page.Hints[0]]);

        Assert.Equal(1, _counters[HintOutcome.Delivered]);
        Assert.Equal(page.Hints[0], Assert.Single(_queue.Read(10, 1_000).Hints));
        Assert.Equal((1, page.Hints[0].CreatedAt), Backlog());
    }

    [Fact]
    public void Hints_older_than_the_window_are_dropped_and_counted_even_without_a_delivery()
    {
        _queue.Append([HintOf("k", 1)]);
        _time.Milliseconds += (long)Window.TotalMilliseconds / 2;
        _queue.Append([HintOf("l", 2)]);
        _time.Milliseconds += (long)Window.TotalMilliseconds / 2 + 1;

        Assert.Equal([2], Deliver());
        Assert.Equal(1, _counters[HintOutcome.TooOld]);

        _queue.Append([HintOf("m", 3)]);
        _time.Milliseconds += (long)Window.TotalMilliseconds + 1;
        _queue.Sync();
        Assert.Equal((2L, 0), (_counters[HintOutcome.TooOld], _counters.PendingFor("b:1").Count));
    }

    [Fact]
    public void Beyond_the_largest_size_hints_are_dropped_and_counted()
    {
        for (var version = 1; version <= 100; version++)
            _queue.Append([HintOf($"k{version}", version)]);

        var dropped = _counters[HintOutcome.LogFull];
        Assert.InRange(dropped, 1, 99);
        Assert.Equal(100, _counters.Stored + dropped);
        Assert.Equal(Enumerable.Range(1, 100 - (int)dropped), Deliver());
    }

    [Fact]
    public void A_key_that_does_not_belong_to_the_peer_any_more_is_not_delivered()
    {
        _queue.Append([HintOf("k", 1), HintOf("l", 2)]);
        _moved.Add("k");

        Assert.Equal([2], Deliver());
        Assert.Equal((1L, 1L), (_counters[HintOutcome.Moved], _counters.Dropped));
    }

    [Fact]
    public void A_disk_that_fails_costs_the_hints_that_it_refuses_and_no_others()
    {
        _queue.Dispose();
        var folder = new FailingFolder(new HintFolder(_folder));
        _queue = Open(folder);
        _queue.Append([HintOf("k", 1)]);
        folder.Fails = true;
        Assert.Throws<IOException>(() => _queue.Append([HintOf("l", 2), HintOf("m", 3)]));
        folder.Fails = false;
        _queue.Append([HintOf("n", 4)]);

        Assert.Equal((2L, 2L), (_counters.Stored, _counters[HintOutcome.DiskFailed]));
        Assert.Equal([1, 4], Deliver());
    }

    public void Dispose()
    {
        _queue.Dispose();
        TestFiles.DeleteFolder(_folder);
    }

    private (int Count, long? OldestAt) Backlog() =>
        (_counters.PendingFor("b:1").Count, _counters.PendingFor("b:1").OldestAt);

    private Hint HintOf(string key, int version) =>
        new(Entry.Put(Key.Of(key), new Version((ulong)version), new byte[20]), _time.Milliseconds, From: 3);

    private HintQueue Open(IHintFolder? folder = null) => new(
        "b:1", folder ?? new HintFolder(_folder),
        new HintLogLimits(MaxSize: 4_000, SegmentSize: 1_000),
        new HintRetention(Window, _time, (_, hint) => !_moved.Contains(hint.Entry.Key.ToString()), isGone: _ => false),
        _counters, _ => { });

    /// <summary>All that there is; the versions that the peer gets.</summary>
    private List<int> Deliver()
    {
        var delivered = new List<int>();
        for (var page = _queue.Read(10, 1_000); !page.IsEmpty; page = _queue.Read(10, 1_000))
        {
            delivered.AddRange(page.Hints.Select(hint => (int)hint.Entry.Version.Value));
            _queue.Settle(page, []);
        }

        return delivered;
    }
}
