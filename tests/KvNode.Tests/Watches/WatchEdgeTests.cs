using KvMessages;
using KvNode.Watches;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Watches;

/// <summary>The limits that docs/use/watches.md states: at each, and one step past it.</summary>
public sealed class WatchEdgeTests
{
    private const double Interval = 0.05;

    private readonly ModelRing _ring = new();

    [Theory]
    [InlineData(false, typeof(Unchanged))]
    [InlineData(true, typeof(Found))]
    public void A_long_poll_listens_until_its_last_interval(bool changes, Type reply)
    {
        var limits = WatchSettings.Default;
        var host = new ModelHost(_ring, new WatchKey(Key.Of("k"), null, limits.MaxWait, limits.Timeout));
        host.Run(300 - Interval);
        Assert.Null(host.Last);
        if (changes)
            _ring.Commit(Put("k", 1));
        host.Run(2 * Interval);
        Assert.IsType(reply, host.Last);
    }

    [Theory]
    [InlineData(29, 29)]
    [InlineData(30, 30)]
    [InlineData(31, 30)]
    public void The_default_wait_keeps_to_a_lower_maximum(int max, int wait) => Assert.Equal(
        TimeSpan.FromSeconds(wait), (WatchSettings.Default with { MaxWait = TimeSpan.FromSeconds(max) }).DefaultWait);

    [Fact]
    public void An_idle_stream_syncs_in_the_last_interval_of_a_heartbeat()
    {
        var host = ModelHost.Stream(_ring);
        Assert.Equal("reset synced", host.Run(2 * Interval));
        Assert.Equal(("", "synced"), (host.Run(5 - 2 * Interval), host.Run(Interval)));
    }

    [Fact]
    public void A_stream_ends_when_it_has_lacked_a_majority_for_the_timeout()
    {
        var host = Synced();
        _ring.Down[1] = _ring.Down[2] = new("is down");
        AssertClosesAfter(5, host);
    }

    [Fact]
    public void A_reader_that_stops_is_dropped_after_the_idle_timeout()
    {
        var host = ModelHost.Stream(_ring);
        host.IsReading = false;
        AssertClosesAfter(60, host);
    }

    [Theory]
    [InlineData(10, true)]
    [InlineData(11, false)]
    public void Too_many_waiting_keys_are_left_in_the_logs(int keys, bool areHeld)
    {
        var host = Synced();
        host.IsReading = false;
        host.Run(5);
        for (var i = 1; i <= keys; i++)
            _ring.Commit(Put($"k{i}", i));
        host.Run();
        Assert.Equal(areHeld, host.Charged > 0);

        host.IsReading = true;
        Assert.Equal([.. Enumerable.Range(1, keys).Select(i => $"k{i}={i}"), "synced"], host.Run().Split());
    }

    [Theory]
    [InlineData(65_000, "k=1 synced")]
    [InlineData(65_001, "reset k=1 synced")]
    public void Without_any_log_a_token_lasts_for_linger_and_a_heartbeat(int age, string events)
    {
        var token = Assert.Single(Synced().Tokens);
        _ring.Commit(Put("k", 1));
        Array.ForEach([0, 1, 2], _ring.Restart);
        var now = TimeSpan.FromSeconds(Interval) + TimeSpan.FromMilliseconds(age);
        Assert.Equal(events, ModelHost.Stream(_ring, token, now).Run());
    }

    [Fact]
    public void The_longest_prefix_matches_the_longest_key()
    {
        var key = string.Concat(Enumerable.Repeat("\U0010FFFF", Key.MaxBytes / 4));
        _ring.Commit(Put(key, 1));
        var host = new ModelHost(_ring, new WatchPrefix(Key.Of(key), null, WatchSettings.Default.Timeout));
        Assert.Equal($"reset {key}=1 synced", host.Run());
        _ring.Commit(Tombstone(key, 2));
        Assert.Equal($"-{key} synced", host.Run());
    }

    [Theory]
    [InlineData(0, 150_000, true)]
    [InlineData(399_999, StreamMemory.MinAllowance, true)]
    [InlineData(400_000, StreamMemory.MinAllowance, false)]
    public void Streams_keep_to_a_third_of_the_budget(long held, long allowance, bool hasRoom)
    {
        var memory = new StreamMemory(new MemoryBudget(1_200_000));
        memory.Add(held);
        Assert.Equal((allowance, hasRoom), (memory.Allowance, memory.AskForRoom(own: 0, more: 50_000, proven: 0)));
    }

    [Theory]
    [InlineData(499_999, 4_000, 0, true)]
    [InlineData(499_999, 50_000, 50_000, true)]
    [InlineData(499_999, 50_000, 4_000, false)]
    [InlineData(500_000, 4_000, 50_000, false)]
    public void Modest_values_and_proven_readers_go_on_while_stalled_streams_give_way(
        long held, long more, long proven, bool hasRoom)
    {
        var budget = new MemoryBudget(1_200_000);
        var memory = new StreamMemory(budget);
        memory.Add(held);

        Assert.Equal(hasRoom, memory.AskForRoom(own: 0, more, proven));
        Assert.Equal(1, budget.Shortages);
    }

    private static void AssertClosesAfter(double seconds, ModelHost host)
    {
        host.Run(seconds);
        Assert.False(host.IsClosed);
        host.Run(Interval);
        Assert.True(host.IsClosed);
    }

    private ModelHost Synced()
    {
        var host = ModelHost.Stream(_ring);
        Assert.Equal("reset synced", host.Run());
        return host;
    }
}
