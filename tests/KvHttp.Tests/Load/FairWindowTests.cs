using KvHttp.Load;

namespace KvHttp.Tests.Load;

public sealed class FairWindowTests
{
    private const long Size = 1 << 20;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>Starts just after a time at which overloaded nodes let their windows run empty.</summary>
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UnixEpoch + Second);
    private readonly List<string> _refused = [];
    private readonly FairWindow _window;

    public FairWindowTests() =>
        _window = new(new WindowLimits(32, Size, Size, Second / 2), _time, (client, _) => _refused.Add(client));

    [Fact]
    public async Task A_lone_client_may_fill_the_window_and_another_still_gets_its_share_at_once()
    {
        var flood = Enumerable.Range(0, 20).Select(_ => Enter("flood", Size / 8)).ToList();
        Assert.Equal((Size, 12), (_window.Load, _window.Waiting));

        Assert.False((await Enter("modest", Size / 2)).IsRefused);

        (await flood[0]).Dispose();
        Assert.Equal(12, _window.Waiting);
    }

    [Fact]
    public void Waiting_flows_get_equal_cost_whatever_they_offer()
    {
        var queue = new FlowQueue<int>();
        FlowQueue<int>.Line small = new(), large = new(), late = new();
        for (var i = 0; i < 100; i++)
        {
            queue.Add(small, 1);
            queue.Add(large, 4);
        }

        Assert.Equal((40, 40), Serve(50));
        queue.Add(late, 9);
        Assert.Same(late, queue.Next());

        (long, long) Serve(int count)
        {
            for (; count > 0 && queue.Next() is { Requests.First: { } first } line; count--)
                queue.Remove(line, first, first.Value);
            return (small.Served, large.Served);
        }
    }

    [Fact]
    public async Task A_request_waits_for_half_of_its_timeout_and_only_a_long_wait_counts_as_overload()
    {
        var running = await Enter("a", Size);
        var (hasty, usual, patient) = (Enter("hasty", Size, 0.1), Enter("usual", Size), Enter("b", Size, 10));

        _time.Advance(Second / 20);
        _time.Advance(Second - Second / 20);
        running.Dispose();

        Assert.Equal((true, true), ((await hasty).IsRefused, (await usual).IsRefused));
        Assert.Equal(9 * Second, (await patient).LeftOf(10 * Second));
        Assert.Equal(["usual"], _refused);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task The_newest_goes_first_only_once_others_were_refused(bool isOverloaded)
    {
        var running = await Enter("a", Size);
        var oldest = Enter("a", Size);
        if (isOverloaded)
            _ = Enter("a", Size, seconds: 1);
        _time.Advance(0.6 * Second);
        var newest = Enter("a", Size);

        running.Dispose();

        Assert.False((await (isOverloaded ? newest : oldest)).IsRefused);
        Assert.Equal(1, _window.Waiting);
    }

    [Fact]
    public void Requests_that_hang_leave_room_for_others_and_the_ceiling_holds_for_all()
    {
        Assert.Equal(30, Enumerable.Range(0, 40).Count(_ => Enter("hanging", 1).IsCompleted));
        Assert.Equal(2, Enumerable.Range(0, 40).Count(_ => Enter("other", 1).IsCompleted));
    }

    [Fact]
    public async Task A_wait_ends_when_its_client_leaves()
    {
        await Enter("a", Size);
        using var gone = new CancellationTokenSource();
        var waiting = _window.EnterAsync(_window.FlowOf("a", new(Size)), new(Size), Second, gone.Token);

        await gone.CancelAsync();

        Assert.Equal((true, 0), ((await waiting).IsRefused, _window.Waiting));
    }

    [Fact]
    public async Task A_small_request_does_not_keep_out_one_that_is_larger_than_the_window()
    {
        await Enter("small", Work.Unit);

        Assert.True(Enter("large", 4 * Size).IsCompletedSuccessfully);
    }

    [Fact]
    public void Only_a_client_with_a_long_queue_on_an_overloaded_node_is_refused_without_waiting()
    {
        for (var i = 0; i < 6; i++)
            _ = Enter("flood", Size, seconds: i == 5 ? 1 : 10);
        Assert.False(_window.TryRefuse("flood", new(Size)));

        _time.Advance(Second / 2);

        Assert.Equal((true, false), (_window.TryRefuse("flood", new(Size)), _window.TryRefuse("modest", new(Size))));
    }

    [Fact]
    public void A_crowd_is_refused_later_but_within_its_timeout()
    {
        for (var i = 0; i < 30 + 300; i++)
            _ = Enter("a", 1);

        _time.Advance(Second);
        Assert.Equal(300 - 256, _window.Waiting);
        _time.Advance(Second / 2);
        Assert.Equal(0, _window.Waiting);
    }

    [Fact]
    public void Idle_clients_are_forgotten_and_busy_ones_are_not()
    {
        var flows = new Flows(new Lane(8, "full"));
        var busy = flows.Of("busy", new(1));
        flows.TryTake(busy, new(1), out _);

        for (var client = 0; client < 10_000; client++)
            flows.Of($"{client}", new(1));

        Assert.InRange(flows.Count, 1, 1025);
        Assert.Same(busy, flows.Of("busy", new(1)));
    }

    [Fact]
    public async Task Concurrent_requests_never_exceed_the_ceiling_and_none_is_forgotten()
    {
        var running = 0;
        await Parallel.ForAsync(0, 20_000, new ParallelOptions { MaxDegreeOfParallelism = 64 }, async (i, _) =>
        {
            using var turn = await Enter($"{i % 5}", Size >> (i % 13));
            Assert.False(turn.IsRefused);
            Assert.InRange(Interlocked.Increment(ref running), 1, 32);
            await Task.Yield();
            Interlocked.Decrement(ref running);
        });

        Assert.Equal((0, 0), (_window.Load, _window.Waiting));
    }

    private Task<Turn> Enter(string client, long cost, double seconds = 2) => _window
        .EnterAsync(_window.FlowOf(client, new(cost)), new(cost), seconds * Second).AsTask()
        .WaitAsync(Eventually.Patience);
}
