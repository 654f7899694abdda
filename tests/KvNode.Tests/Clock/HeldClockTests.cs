using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>What a jump of the wall clock reaches, also between two polls.</summary>
public sealed class HeldClockTests : IDisposable
{
    private const long Day = 86_400_000;
    private const long Drift = 60_000;

    private readonly ManualTime _time = new();
    private readonly MemoryCeiling _ceiling = new();
    private readonly HybridClock _clock;

    public HeldClockTests() => _clock = new HybridClock(
        _time, _ceiling, 1, new ClockSettings(TimeSpan.FromMilliseconds(Drift), TimeSpan.FromSeconds(3)),
        new MemoryProvisional());

    private long True => _time.GetTimestamp();

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    [InlineData(false, 0L, Day)]
    [InlineData(true, 0L, Day)]
    public void It_reaches_no_version_sweep_or_ceiling(bool isPolled, params long[] peers)
    {
        Poll(peers);

        _time.Set(Day);
        if (isPolled)
            Poll(peers);
        _time.FireTimers();

        Assert.True(_clock.TryNext(out var version), _clock.Hindrance);
        Assert.Equal((True, True, True), (version.Milliseconds, _clock.Now, _clock.Expiry.Held));
        Assert.Equal(True - Drift, _clock.Expiry.SweepUpTo);
        Assert.False(_clock.TryObserve(Version.Of(True + Day, 0, 2)));
        Assert.InRange(_ceiling.Saved, True, True + Drift);
        Assert.Equal(True, _ceiling.Reached!.Time);
    }

    [Theory]
    [InlineData(Day)]
    [InlineData(Day, 0L, Day)]
    [InlineData(0L, 0L, 0L)]
    public void Expiry_follows_a_majority_at_once_and_returns_with_it(long expected, params long[] peers)
    {
        long[] right = [.. peers.Select(_ => 0L)];
        Poll(right);

        _time.Set(Day);
        Poll(peers);
        Assert.Equal((True + expected, True + expected + 5), (_clock.Expiry.Now, _clock.Expiry.After(5)));

        _time.Set(-Day);
        Poll(right);
        Assert.Equal((True, True + 5), (_clock.Expiry.Now, _clock.Expiry.After(5)));
    }

    [Theory]
    [InlineData(0L, false)]
    [InlineData(Day, false)]
    [InlineData(Day, true)]
    public void Expiry_waits_for_the_hold_beside_a_node_that_does(long jumpOfOlder, bool hasOtherHoldEnded)
    {
        Poll(0, 0);
        var right = True - _clock.Steady;
        var jumped = new PeerClock("peer", new ClockReading(right, right), true) { Jump = Day };
        var older = jumped with { Jump = jumpOfOlder, FollowsJumps = false };

        _time.Set(Day);
        _clock.Follow(
            new ClockPoll(3, _clock.Steady, right + Day, [hasOtherHoldEnded ? jumped.Unheld() : jumped, older]));

        Assert.Equal((True, True + 5, True), (_clock.Expiry.Now, _clock.Expiry.After(5), _clock.Expiry.Told));
    }

    [Fact]
    public void A_ring_of_one_follows_before_any_poll()
    {
        Poll();

        _time.Set(Day);

        Assert.Equal(True + Day + 5, _clock.Expiry.After(5));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void It_reaches_no_date_of_the_history(bool isPolled)
    {
        Poll();

        _time.Set(Day);
        if (isPolled)
            Poll();

        Assert.Equal(True, new HeldTimeProvider(_clock, _time).GetUtcNow().ToUnixTimeMilliseconds());
    }

    [Fact]
    public void A_new_hold_is_saved_although_the_ceiling_is_not_due()
    {
        Poll();
        var saves = _ceiling.Saves;

        _time.Set(Day);
        Poll();
        _time.FireTimers();
        Poll();
        _time.FireTimers();

        Assert.Equal(saves + 1, _ceiling.Saves);
        Assert.Equal(new SavedHold(Day, True + Day + JumpHold.Duration), _ceiling.Reached!.Hold);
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
