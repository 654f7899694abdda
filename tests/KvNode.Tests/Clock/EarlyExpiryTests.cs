using KvMessages;
using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>How long a value that a jump of ring time has expired would still have lived.</summary>
public sealed class EarlyExpiryTests : IDisposable
{
    private const long Hour = 3_600_000;
    private const long Drift = 60_000;
    private const long Life = 15_000;

    private readonly ManualTime _time = new();
    private readonly HybridClock _clock;

    public EarlyExpiryTests() => _clock = new HybridClock(
        _time, new MemoryCeiling(), 1, new ClockSettings(TimeSpan.FromMilliseconds(Drift), TimeSpan.FromSeconds(3)),
        new MemoryProvisional());

    private long True => _time.GetTimestamp();

    [Theory]
    [InlineData(Hour, 0)]
    [InlineData(Hour, 2)]
    [InlineData(20_000, 0)]
    [InlineData(20_000, 2)]
    public void A_value_that_a_jump_has_expired_keeps_its_remaining_time(long jump, int peers)
    {
        Poll(Peers(peers, 0));
        var lease = Put(Life);
        _time.Milliseconds += 5000;

        _time.Set(jump);
        Poll(Peers(peers, jump));

        Assert.False(lease.IsLiveAt(_clock.Expiry.Now));
        Assert.InRange(TimeLeftOf(lease), 10_000, 10_002);
        _time.Milliseconds += 10_002;
        Assert.Equal(0, TimeLeftOf(lease));
    }

    [Fact]
    public void A_value_that_a_jump_has_only_shortened_keeps_the_rest()
    {
        Poll();
        var lease = Put(Life);
        _time.Set(10_000);
        Poll();

        _time.Milliseconds += 5000;

        Assert.False(lease.IsLiveAt(_clock.Expiry.Now));
        Assert.Equal(10_000, TimeLeftOf(lease));
    }

    [Fact]
    public void A_jump_counts_before_any_poll_has_seen_it()
    {
        Poll();
        var lease = Put(Life);

        _time.Set(Hour);

        Assert.Equal((Life, True - Drift), (TimeLeftOf(lease), _clock.Expiry.SweepUpTo));
    }

    [Fact]
    public void A_jump_that_only_a_parcel_has_told_counts()
    {
        Poll(0, 0);
        var lease = Put(Life);

        _clock.Heard.Hear(True + Hour, _clock.Steady);

        Assert.Equal(Life, TimeLeftOf(lease));
    }

    [Fact]
    public void The_delay_and_that_of_the_sweep_end_after_a_minute()
    {
        Poll();
        var lease = Put(Hour / 2);
        _time.Set(Hour);
        Poll();

        _time.Milliseconds += 59_999;
        Poll();
        Assert.Equal((1, True - Drift), (TimeLeftOf(lease), _clock.Expiry.SweepUpTo));
        _time.Milliseconds++;
        Assert.Equal((0, True + Hour - Drift), (TimeLeftOf(lease), _clock.Expiry.SweepUpTo));
    }

    [Theory]
    [InlineData(Hour)]
    [InlineData(2000)]
    public void A_value_from_after_a_jump_expires_as_usual(long jump)
    {
        Poll();
        _time.Set(jump);
        Poll();
        var lease = Put(Life);

        _time.Milliseconds += Life;

        Assert.Equal(0, TimeLeftOf(lease));
    }

    [Fact]
    public void A_value_between_two_jumps_is_shortened_only_by_the_second()
    {
        Poll();
        var first = Put(Life);
        _time.Set(Hour);
        Poll();
        _time.Milliseconds += 1000;
        var second = Put(Life);

        _time.Set(Hour);
        Poll();

        Assert.Equal((Life - 1000, Life), (TimeLeftOf(first), TimeLeftOf(second)));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(StepCheck.LeastStep, 0)]
    [InlineData(0, Hour)]
    public void Neither_a_small_correction_nor_a_stall_is_a_jump(long correction, long stall)
    {
        Poll();
        var lease = Put(Life);

        _time.Set(correction);
        _time.Milliseconds += Life - correction + stall;
        Poll();

        Assert.False(lease.IsLiveAt(_clock.Expiry.Now));
        Assert.Equal((0, _time.Milliseconds - Drift), (TimeLeftOf(lease), _clock.Expiry.SweepUpTo));
    }

    [Fact]
    public void An_outvoted_clock_is_no_jump()
    {
        Poll(0, 0);
        var lease = Put(Life);

        _time.Set(Hour);
        Poll(0, 0);
        _time.Milliseconds += Life;

        Assert.Equal(0, TimeLeftOf(lease));
    }

    [Fact]
    public void A_node_that_starts_with_a_slow_clock_takes_what_it_learns_for_no_jump()
    {
        var lease = Entry.Put(Key.Of("lease"), Version.Of(True, 0, 2), default, True + Life);
        _clock.Follow(new ClockPoll(3, _clock.Steady, Own, []) { IsAnswered = false });
        _clock.Follow(new ClockPoll(3, _clock.Steady, Own, [Peer(30_000)]) { LapsesAt = _clock.Steady + 1000 });

        Poll(30_000, 30_000);

        Assert.False(lease.IsLiveAt(_clock.Expiry.Now));
        Assert.Equal(0, TimeLeftOf(lease));
    }

    [Fact]
    public void A_peer_that_is_down_since_the_start_hides_no_jump()
    {
        PollOneOfTwo(0);
        _time.Milliseconds += 1001;
        PollOneOfTwo(0);
        var lease = Put(Life);

        _time.Set(Hour);
        PollOneOfTwo(Hour);

        Assert.Equal(Life, TimeLeftOf(lease));

        void PollOneOfTwo(long ahead) =>
            _clock.Follow(new ClockPoll(3, _clock.Steady, Own, [Peer(ahead)]) { LapsesAt = _clock.Steady + 1000 });
    }

    public void Dispose() => _clock.Dispose();

    private static long[] Peers(int count, long ahead) => [.. Enumerable.Repeat(ahead, count)];

    private long Own => _time.Milliseconds - _clock.Steady;

    private Entry Put(long life)
    {
        Assert.True(_clock.TryNext(out var version), _clock.Hindrance);
        return Entry.Put(Key.Of("lease"), version, default, _clock.Expiry.After(life));
    }

    private long TimeLeftOf(Entry entry) => (long)_clock.Expiry.TimeLeftOf(entry).TotalMilliseconds;

    /// <param name="ahead">Of the true time.</param>
    private PeerClock Peer(long ahead) =>
        new("peer", new ClockReading(True - _clock.Steady + ahead, True - _clock.Steady + ahead), IsHeard: true);

    private void Poll(params long[] peers) =>
        _clock.Follow(new ClockPoll(peers.Length + 1, _clock.Steady, Own, [.. peers.Select(Peer)]));
}
