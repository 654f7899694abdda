using KvHttp.Load;

namespace KvHttp.Tests;

public sealed class StandingQueueTests
{
    private const int MaxLimit = 8192;

    private static readonly StandingQueue Queue = new(MaxLimit, TimeSpan.FromMilliseconds(500));

    [Theory]
    [InlineData(MaxLimit, 2000, 0, 499, MaxLimit)]
    [InlineData(MaxLimit, 2000, 0, 501, 2000)]
    [InlineData(MaxLimit, 0, 0, 0, MaxLimit)]
    [InlineData(MaxLimit, 2000, 300, 5, MaxLimit)]
    [InlineData(MaxLimit, 40, 0, 501, StandingQueue.MinLimit)]
    [InlineData(MaxLimit, 40_000, 0, 501, MaxLimit)]
    [InlineData(1000, 1800, 500, 250, 1800)]
    [InlineData(1000, 1800, 0, 250, 2000)]
    [InlineData(5000, 1800, 0, 250, MaxLimit)]
    [InlineData(1000, 1800, 0, 501, 1800)]
    [InlineData(1000, 0, 500, 0, 1000)]
    [InlineData(1000, 0, 0, 0, 2000)]
    public void The_limit_follows_the_throughput_while_there_is_a_queue(
        int limit, int answered, int refused, int quickest, int next)
    {
        var seen = new LoadInterval(answered, refused, TimeSpan.FromMilliseconds(quickest), Queue.Interval);

        Assert.Equal(next, Queue.Next(limit, seen));
    }

    [Theory]
    [InlineData(0, 249, 0, 249, 0)]
    [InlineData(0, 600, 0, 600, 600)]
    [InlineData(0, 1800, 0, 1800, 1000)]
    [InlineData(600, 5, 0, 5, 0)]
    [InlineData(600, null, 0, 100, 600)]
    [InlineData(600, null, 9, 100, 0)]
    [InlineData(0, 600, 9, 100, 0)]
    [InlineData(600, null, 9, 650, 600)]
    [InlineData(600, null, 9, 850, 480)]
    public void The_baseline_follows_an_unloaded_lane_and_is_doubted_while_requests_are_refused(
        int baseline, int? unloaded, int refused, int quickest, int next)
    {
        var millisecond = TimeSpan.FromMilliseconds(1);
        var seen = new LoadInterval(100, refused, quickest * millisecond, Queue.Interval, unloaded * millisecond);

        Assert.Equal(next * millisecond, (Queue with { Baseline = baseline * millisecond }).Learn(seen).Baseline);
    }

    [Theory]
    [InlineData(250, 0)]
    [InlineData(5000, 600)]
    public void A_slow_answer_soon_after_a_quick_one_is_not_taken_for_slow_hardware(int after, int baseline)
    {
        var millisecond = TimeSpan.FromMilliseconds(1);
        var quick = new LoadInterval(100, 0, millisecond, Queue.Interval);
        var slow = new LoadInterval(100, 0, 600 * millisecond, after * millisecond, 600 * millisecond);

        Assert.Equal(baseline * millisecond, Queue.Learn(quick).Learn(slow).Baseline);
    }

    [Theory]
    [InlineData(0, 500, StandingQueue.MinLimit)]
    [InlineData(0, 5, MaxLimit)]
    [InlineData(1, 500, MaxLimit)]
    public void Many_timeouts_and_no_answer_are_a_standing_queue(int answered, int timedOut, int next)
    {
        var seen = new LoadInterval(answered, 0, TimeSpan.Zero, Queue.Interval, TimedOut: timedOut);

        Assert.Equal(next, Queue.Next(MaxLimit, seen));
    }

    [Fact]
    public void The_count_of_a_long_interval_is_scaled_down()
    {
        var seen = new LoadInterval(2000, 0, TimeSpan.FromSeconds(1), Queue.Interval * 4);

        Assert.Equal(500, Queue.Next(MaxLimit, seen));
    }

    [Fact]
    public void After_a_pause_the_limit_is_what_it_would_be_with_requests()
    {
        var seen = new LoadInterval(10, 0, TimeSpan.Zero, Queue.Interval * 3);

        Assert.Equal(8 * 100, Queue.Next(100, seen));
    }

    [Fact]
    public void A_low_limit_is_not_raised_by_overload()
    {
        var seen = new LoadInterval(1, 0, TimeSpan.FromSeconds(1), Queue.Interval);

        Assert.Equal(8, (Queue with { MaxLimit = 8 }).Next(8, seen));
    }
}
