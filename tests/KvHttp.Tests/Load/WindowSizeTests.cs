using KvHttp.Load;

namespace KvHttp.Tests.Load;

public sealed class WindowSizeTests
{
    private const long First = 1 << 20;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    private readonly WindowSize _size = new(new WindowLimits(1024, First, 32 * First, Second / 2), Second / 2);

    [Theory]
    [InlineData(1000, 100, 0, 2, 800)]
    [InlineData(1000, 100, 300, 2, 1200)]
    [InlineData(1000, 100, 600, 2, 1600)]
    [InlineData(40, 100_000, 0, 20, 900)]
    [InlineData(200, 100_000, 0, 2, 800)]
    [InlineData(200, 100_000, 300, 2, 1600)]
    [InlineData(25, 1_000_000, 0, 2, 900)]
    [InlineData(4, 1_000_000, 0, 20, 1600)]
    public void At_ten_times_its_capacity_a_ring_keeps_working_and_leaves_no_backlog(
        int capacity, int size, int link, int sync, int latency)
    {
        var ring = new ModelRing(capacity, size) { Link = link, Sync = sync };
        var before = ring.Run(seconds: 10, load: 0.2);

        var (onset, lasting) = (ring.Run(seconds: 5, load: 10), ring.Run(seconds: 30, load: 10));
        ring.Run(seconds: 6, load: 0.5);
        var after = ring.Run(seconds: 10, load: 0.5);

        Assert.True(lasting is { Useful: >= 70, Unknown: 0 } && lasting.Percentile95 <= latency, $"{lasting}");
        Assert.True(onset.Unknown <= onset.Refused / 50, $"{onset}");
        Assert.Equal((0, 0), (before.Refused + before.Unknown, after.Refused + after.Unknown));
    }

    [Theory]
    [InlineData(300, 2)]
    [InlineData(1200, 2)]
    [InlineData(0, 300)]
    [InlineData(300, 300)]
    public void Slow_hardware_is_no_overload_from_the_start_on(int link, int sync)
    {
        var tally = new ModelRing(10_000, 100) { Link = link, Sync = sync }.Run(seconds: 30, load: 0.08, nodes: 1);

        Assert.Equal((0, 0), (tally.Refused, tally.Unknown));
    }

    [Fact]
    public void Hardware_that_turns_slow_under_load_is_measured_anew()
    {
        var ring = new ModelRing(1000, 100) { Link = 100 };
        ring.Run(seconds: 5, load: 0.8, nodes: 1);

        ring.Link = 700;

        ring.Run(seconds: 10, load: 0.8, nodes: 1);
        Assert.Equal(0, ring.Run(seconds: 10, load: 0.8, nodes: 1).Refused);
    }

    [Theory]
    [InlineData(1000, 100)]
    [InlineData(40, 100_000)]
    public void A_stall_at_the_start_of_an_overload_does_not_leave_a_longer_queue(int capacity, int size)
    {
        var ring = new ModelRing(capacity, size);
        ring.Stall(seconds: 1);
        ring.Run(seconds: 15, load: 3);

        Assert.InRange(ring.Run(seconds: 20, load: 3).Percentile95, 0, 800);
    }

    [Fact]
    public void Nodes_that_join_an_overload_do_not_take_its_queue_for_slow_hardware()
    {
        var ring = new ModelRing(1000, 100);

        for (var nodes = 1; nodes <= 3; nodes++)
            ring.Run(seconds: 7, load: 5, nodes);

        // All nodes measure together every 20 s, and their queue is too long to drain at the first attempt.
        ring.Run(seconds: 25, load: 5);
        Assert.InRange(ring.Run(seconds: 30, load: 5).Percentile95, 0, 800);
    }

    [Theory]
    [InlineData(10_000, 100, 0, 2000)]
    [InlineData(10_000, 100, 300, 2000)]
    [InlineData(500, 100_000, 0, 300)]
    public void A_burst_on_an_idle_ring_succeeds(int capacity, int size, int link, int burst)
    {
        var tally = new ModelRing(capacity, size) { Link = link }.Run(seconds: 5, load: 0, nodes: 1, burst);

        Assert.Equal(burst, tally.Latencies.Count);
    }

    [Fact]
    public void A_queue_that_grows_slowly_starts_no_write_that_would_miss_its_deadline()
    {
        var tally = new ModelRing(30, 100_000) { Link = 350 }.Run(seconds: 20, load: 1.1, nodes: 1);

        Assert.True(tally is { Refused: > 0, Unknown: 0 }, $"{tally}");
    }

    [Fact]
    public void Requests_that_fail_at_once_do_not_hide_a_queue()
    {
        for (var request = 0; request < 100; request++)
        {
            Answer(Second / 1000, isServed: false);
            Answer(Second, isServed: true);
        }

        Assert.Equal(First / 2, _size.Current);
    }

    [Fact]
    public void Missed_deadlines_shrink_the_window_until_the_node_has_been_calm()
    {
        Answer(2 * Second, isServed: false);
        Assert.Equal(First / 2, _size.Current);
        Answer(2 * Second, isServed: false, departed: 2 * Second);

        _size.OnFull(5 * Second, new Work(Work.Unit));
        Assert.Equal(WindowLimits.Smallest, _size.Current);
        _size.OnFull(7 * Second, new Work(Work.Unit));
        Assert.Equal(First, _size.Current);
    }

    [Fact]
    public void A_missed_deadline_counts_even_where_slow_hardware_would_excuse_so_late_an_answer()
    {
        var work = new Work(First / 2, Trips: 8) { IsTransaction = true };
        _size.OnAnswer(new Departure(work, default, work.Cost, IsAlone: true), isServed: true, work.Cost, 2 * Second);

        _size.OnAnswer(new Departure(work, 2 * Second, First, IsAlone: false), isServed: false, First, 5 * Second);

        Assert.True(_size.IsOverloaded(5 * Second));
        Assert.InRange(_size.Current, First / 2, First * 3 / 5);
    }

    [Theory]
    [InlineData(true, 0.3)]
    [InlineData(false, 0.1)]
    public void A_measurement_that_other_nodes_may_skip_does_not_raise_the_baseline(bool mayRise, double expected)
    {
        var baseline = new Baseline(Second / 2);
        baseline.Learn(0.1, began: default, isIdle: true);

        baseline.BeginMeasuring(Second, drain: Second, mayRise);
        baseline.Learn(0.3, began: 2 * Second, isIdle: false);

        Assert.Equal(expected, baseline.Seconds);
    }

    private void Answer(TimeSpan latency, bool isServed, TimeSpan departed = default) => _size.OnAnswer(
        new Departure(new Work(Work.Unit), departed, First, IsAlone: false), isServed, First, departed + latency);
}
