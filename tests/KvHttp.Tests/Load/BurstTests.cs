using KvHttp.Load;

namespace KvHttp.Tests.Load;

public sealed class BurstTests
{
    private const long Size = 1 << 20;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>Starts just after a time at which overloaded nodes let their windows run empty.</summary>
    private readonly FakeTimeProvider _time = new(DateTimeOffset.UnixEpoch + Second);

    [Theory]
    [InlineData(5, 1e9, 1)]
    [InlineData(300, 1e9, 11)]
    [InlineData(300, 2e6, 1)]
    [InlineData(4000, double.PositiveInfinity, 11)]
    public void A_burst_finds_more_room_where_fast_disks_answer_late(int milliseconds, double rate, int admitted)
    {
        var settings = Listener.Settings with { Hardware = () => new(TimeSpan.FromMilliseconds(milliseconds), rate) };
        var window = new FairWindow(WindowLimits.OfWrites(settings), _time, (_, _) => { });

        for (var i = 0; i < 20; i++)
            _ = window.EnterAsync(window.FlowOf("a", new(Size)), new(Size), Second).AsTask();

        Assert.Equal(admitted * Size, window.Load);
    }

    [Theory]
    [InlineData(8, 1e9, 0, 0)]
    [InlineData(9, 1e9, 0, 5)]
    [InlineData(8, 2e6, 0, 6)]
    [InlineData(8, 1e9, 450, 4)]
    public void The_smaller_half_of_a_burst_that_has_ended_starts_beyond_the_window_if_the_disks_are_fast(
        int burst, double diskRate, int lastArrival, int waiting)
    {
        var limits = new WindowLimits(32, 4 * Size, 32 * Size, Second / 2) { Hardware = () => new(default, diskRate) };
        var window = new FairWindow(limits, _time, (_, _) => { });
        for (var i = 1; i <= burst; i++)
        {
            _time.Advance(TimeSpan.FromMilliseconds(i == burst ? lastArrival : 0));
            _ = window.EnterAsync(window.FlowOf("a", new(Size)), new(Size), 2 * Second).AsTask();
        }

        _time.Advance(TimeSpan.FromMilliseconds(500 - lastArrival));

        Assert.Equal(waiting, window.Waiting);
    }

    [Theory]
    [InlineData(100, 500, 0)]
    [InlineData(4096, 256, 128)]
    public void Slow_disks_do_not_hold_back_the_end_of_a_burst_of_tiny_values(int bytes, int burst, int waiting)
    {
        var limits = new WindowLimits(1024, 1 << 20, 32 << 20, Second / 2) { Hardware = () => new(default, 2e6) };
        var window = new FairWindow(limits, _time, (_, _) => { });
        var work = Work.OfWrite(bytes, needsBallot: true);
        for (var i = 0; i < burst; i++)
            _ = window.EnterAsync(window.FlowOf("a", work), work, 2 * Second).AsTask();
        Assert.Equal(burst / 2, window.Waiting);

        _time.Advance(Second / 2);

        Assert.Equal(waiting, window.Waiting);
    }

    [Theory]
    [InlineData(50, 1e9, 1)]
    [InlineData(150, 1e9, 3)]
    [InlineData(5000, 1e9, 3)]
    [InlineData(150, 1e6, 1)]
    public void A_burst_of_small_values_finds_one_to_three_first_windows(int milliseconds, double rate, int mebibytes)
    {
        var settings = Listener.Settings with { Hardware = () => new(TimeSpan.FromMilliseconds(milliseconds), rate) };

        var size = WindowLimits.OfWrites(settings).CalmSizeFor(Work.OfWrite(100, needsBallot: true));

        Assert.Equal(mebibytes << 20, size);
    }

    [Fact]
    public void The_long_commits_of_a_flood_of_tiny_values_do_not_widen_its_window()
    {
        var latency = TimeSpan.Zero;
        var limits = WindowLimits.OfWrites(Listener.Settings with { Hardware = () => new(latency, 1e9) });
        var (size, work) = (new WindowSize(limits, Second / 2), Work.OfWrite(100, needsBallot: false));
        size.OnFull(Second, work);

        latency = Second;
        size.OnFull(2 * Second, work);

        Assert.Equal(limits.FirstSize, size.Current);
    }

    [Theory]
    [InlineData(10, 0)]
    [InlineData(1, 32)]
    public async Task A_late_burst_leaves_less_room_to_the_next_only_if_a_part_was_refused(int seconds, int waiting)
    {
        var window = new FairWindow(new WindowLimits(1024, 256 << 10, 32 << 20, Second / 2), _time, (_, _) => { });
        var work = Work.OfWrite(0, needsBallot: true);
        using (var quick = await Send(1)[0])
            quick.Report(new Written(default, 2, 3));
        var first = Send(200);
        _time.Advance(Second);
        foreach (var entering in first)
        {
            using var turn = await entering;
            if (!turn.IsRefused && turn.Waited == default)
                turn.Report(new Written(default, 2, 3));
        }

        _time.Advance(Second / 2);
        _ = Send(64);

        Assert.Equal(waiting, window.Waiting);

        List<Task<Turn>> Send(int count) =>
        [
            .. Enumerable.Range(0, count)
                .Select(_ => window.EnterAsync(window.FlowOf("a", work), work, seconds * Second).AsTask()),
        ];
    }

    [Fact]
    public void Small_transactions_get_no_more_room_where_disks_answer_late()
    {
        var limits = WindowLimits.OfWrites(Listener.Settings with { Hardware = () => new(Second, 1e9) });
        var transaction = new Work(4 * Work.Unit, Trips: 8) { HasBallots = true };

        Assert.Equal(limits.FirstSize, limits.CalmSizeFor(transaction));
    }
}
