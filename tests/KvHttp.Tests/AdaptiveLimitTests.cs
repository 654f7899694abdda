using KvHttp.Load;

namespace KvHttp.Tests;

/// <summary>
/// Models a node that serves 1,000 requests per second in sequence, under open-loop load. Clients give up after two
/// seconds, but the node does not know that and still serves their requests.
/// </summary>
public sealed class AdaptiveLimitTests
{
    private const int MaxLimit = 8192;

    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan TooLong = TimeSpan.FromMilliseconds(500);

    [Fact]
    public void At_three_times_its_capacity_the_node_keeps_serving_and_leaves_no_backlog()
    {
        var node = new Node(TooLong);

        Assert.Equal((8_000, 0), node.Run(seconds: 10, perSecond: 800));
        var (served, _) = node.Run(seconds: 30, perSecond: 3_000);
        Assert.InRange(served, 29_000, 30_500);
        Assert.InRange(node.Run(seconds: 2, perSecond: 800).Served, 1_500, 1_900);
        Assert.Equal((8_000, 0), node.Run(seconds: 10, perSecond: 800));
    }

    [Fact]
    public void Without_a_limit_the_node_works_for_clients_that_have_given_up()
    {
        var node = new Node(tooLong: null);

        node.Run(seconds: 10, perSecond: 3_000);
        Assert.Equal(0, node.Run(seconds: 20, perSecond: 3_000).Served);
    }

    [Theory]
    [InlineData(300, 10_000)]
    [InlineData(600, 10_000)]
    [InlineData(1200, 5_000)]
    public void Slow_hardware_is_no_overload_and_does_not_hide_one(int milliseconds, int servedInOverload)
    {
        var node = new Node(TooLong) { Delay = TimeSpan.FromMilliseconds(milliseconds) };

        Assert.Equal(0, node.Run(seconds: 20, perSecond: 800).Refused);
        node.Run(seconds: 10, perSecond: 3_000);
        Assert.InRange(node.Run(seconds: 20, perSecond: 3_000).Served, servedInOverload, 20_000);
        node.Run(seconds: 20, perSecond: 800);
        Assert.Equal((8_000, 0), node.Run(seconds: 10, perSecond: 800));
    }

    [Fact]
    public void Hardware_that_turns_slow_under_load_is_measured_anew()
    {
        var node = new Node(TooLong) { Delay = TimeSpan.FromMilliseconds(100) };
        node.Run(seconds: 5, perSecond: 800);

        node.Delay = TimeSpan.FromMilliseconds(700);

        node.Run(seconds: 10, perSecond: 800);
        Assert.Equal((8_000, 0), node.Run(seconds: 10, perSecond: 800));
    }

    [Fact]
    public void A_stall_at_the_start_of_an_overload_does_not_leave_a_longer_queue()
    {
        var node = new Node(TooLong) { Delay = TimeSpan.FromSeconds(1) };
        node.Run(seconds: 1, perSecond: 3_000);
        node.Delay = TimeSpan.Zero;

        node.Run(seconds: 30, perSecond: 3_000);

        Assert.InRange(node.Limit.Lane.Taken, 200, 300);
    }

    [Fact]
    public void Requests_that_fail_immediately_do_not_hide_a_queue()
    {
        var limit = new Node(TooLong).Limit;
        for (var request = 0; request < 100; request++)
        {
            limit.CountFailed(took: TimeSpan.Zero);
            limit.CountServed(began: TimeSpan.Zero, now: 2 * TooLong, wasUnloaded: false);
        }

        limit.Advance(2 * TooLong);

        Assert.Equal(StandingQueue.MinLimit, limit.Lane.Limit);
    }

    [Theory]
    [InlineData(100, 2000, StandingQueue.MinLimit)]
    [InlineData(100, 1, MaxLimit)]
    [InlineData(10, 2000, MaxLimit)]
    public void Without_answers_only_many_late_failures_lower_the_limit(int failures, int milliseconds, int expected)
    {
        var limit = new Node(TooLong).Limit;
        for (var request = 0; request < failures; request++)
            limit.CountFailed(TimeSpan.FromMilliseconds(milliseconds));

        limit.Advance(Patience);

        Assert.Equal(expected, limit.Lane.Limit);
    }

    private sealed class Node(TimeSpan? tooLong)
    {
        private readonly Queue<(TimeSpan Came, bool WasUnloaded)> _waiting = [];
        private TimeSpan _now;

        public AdaptiveLimit Limit { get; } = new(new Lane(MaxLimit, "full"), tooLong);

        /// <summary>What links and disks add to each request.</summary>
        public TimeSpan Delay { get; set; }

        /// <returns>How many clients got their answer, and how many were turned away.</returns>
        public (int Served, int Refused) Run(int seconds, int perSecond)
        {
            var (served, refused, sent) = (0, 0, 0);
            for (var millisecond = 1; millisecond <= seconds * 1000; millisecond++)
            {
                _now += TimeSpan.FromMilliseconds(1);
                for (; sent < (long)perSecond * millisecond / 1000; sent++)
                {
                    Limit.Advance(_now);
                    if (Limit.Lane.TryTake(1))
                    {
                        _waiting.Enqueue((_now, Limit.IsUnloaded));
                        continue;
                    }

                    Limit.CountRefused();
                    refused++;
                }

                if (!_waiting.TryPeek(out var next) || _now - next.Came < Delay)
                    continue;
                _waiting.Dequeue();
                Limit.CountServed(next.Came, _now, next.WasUnloaded);
                Limit.Lane.Return(1);
                served += _now - next.Came < Patience ? 1 : 0;
            }

            return (served, refused);
        }
    }
}
