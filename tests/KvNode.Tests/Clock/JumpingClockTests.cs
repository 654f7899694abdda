using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>What a jump of the wall clock reaches, also between two polls.</summary>
public sealed class JumpingClockTests : IDisposable
{
    private const long Day = 86_400_000;
    private const long Drift = 60_000;

    private readonly ManualTime _time = new();
    private readonly MemoryCeiling _ceiling = new();
    private readonly HybridClock _clock;

    public JumpingClockTests() => _clock = new HybridClock(
        _time, _ceiling, 1, new ClockSettings(TimeSpan.FromMilliseconds(Drift), TimeSpan.FromSeconds(3)),
        new MemoryProvisional());

    private long True => _time.GetTimestamp();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void One_clock_of_three_reaches_no_expiry_sweep_ceiling_or_date(bool isPolled)
    {
        Poll(0, 0);

        _time.Set(Day);
        if (isPolled)
            Poll(0, 0);
        _time.FireTimers();

        Assert.Equal((True, True - Drift, True), (_clock.Expiry.Now, _clock.Expiry.SweepUpTo, _clock.Date));
        Assert.False(_clock.TryObserve(Version.Of(True + Day, 0, 2)));
        Assert.InRange(_ceiling.Saved, True, True + Drift);
        Assert.Equal(True, _ceiling.Reached!.Time);
    }

    [Theory]
    [InlineData]
    [InlineData(0L, Day)]
    [InlineData(Day, Day)]
    public void Versions_and_expiry_follow_a_majority_at_once_and_do_not_return(params long[] peers)
    {
        long[] right = [.. peers.Select(_ => 0L)];
        Poll(right);

        _time.Set(Day);
        Poll(peers);
        AssertAllAreAhead();

        _time.Set(-Day);
        Poll(right);
        AssertAllAreAhead();

        void AssertAllAreAhead()
        {
            Assert.True(_clock.TryNext(out var version), _clock.Hindrance);
            Assert.Equal(
                (True + Day, True + Day, True + Day + 5),
                (version.Milliseconds, _clock.Expiry.Now, _clock.Expiry.After(5)));
        }
    }

    [Fact]
    public void A_ring_of_one_follows_before_any_poll()
    {
        Poll();

        _time.Set(Day);

        Assert.Equal(True + Day + 5, _clock.Expiry.After(5));
    }

    [Fact]
    public void Dates_return_with_the_clocks_although_ring_time_does_not()
    {
        Poll();
        _time.Set(Day);
        Poll();

        _time.Set(-Day);
        Poll();

        Assert.Equal((True, True + Day), (_clock.Date, _clock.Expiry.Now));
    }

    public void Dispose() => _clock.Dispose();

    /// <param name="peers">How far each peer's clock is ahead of the true time.</param>
    private void Poll(params long[] peers)
    {
        var right = True - _clock.Steady;
        PeerClock[] clocks =
            [.. peers.Select(ahead => new PeerClock("peer", new ClockReading(right + ahead, right + ahead), true))];
        _clock.Follow(new ClockPoll(peers.Length + 1, _clock.Steady, _time.Milliseconds - _clock.Steady, clocks));
    }
}
