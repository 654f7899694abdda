using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>All times are milliseconds ahead of the monotonic clock, which starts at the true time.</summary>
public sealed class TimeFloorTests : IDisposable
{
    private const long Hour = 3_600_000;
    private const long Drift = 60_000;

    private readonly ManualTime _time = new();
    private readonly MemoryCeiling _ceiling = new();
    private HybridClock _clock;
    private ulong _ring = 1;
    private bool _hasVote = true;

    public TimeFloorTests() => _clock = Start();

    private long True => _time.GetTimestamp();

    private long Judged => _clock.Expiry.Now - True;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(5)]
    public void Versions_and_expiry_go_on_when_all_clocks_step_back(int members)
    {
        AllShow(members, 0);
        Stamp();

        AllShow(members, -Hour);

        Assert.Equal((0L, 0L, True + 5_000), (Stamp(), Judged, _clock.Expiry.After(5_000)!.Value));
        Assert.True(_clock.TryObserve(Version.Of(True + Drift, 0, 2)));
        Assert.False(_clock.TryObserve(Version.Of(True + Drift + 1, 0, 2)));
    }

    [Fact]
    public void A_jump_that_no_poll_has_seen_does_not_take_effect_at_the_next_start()
    {
        AllShow(1, 0);
        _time.Set(Hour);
        _time.FireTimers();
        AllShow(1, 0);

        _clock = Start();
        AllShow(1, 0);

        Assert.Equal(0, Judged);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_jump_that_the_ring_follows_is_saved_at_once(int members)
    {
        AllShow(members, 0);
        long? saved = null;
        _ceiling.OnSave = () => saved = _ceiling.Reached?.Time;

        AllShow(members, Hour);
        _time.FireDueTimers();

        Assert.Equal(True + Hour, saved);
    }

    [Fact]
    public void A_ring_of_one_writes_between_the_step_and_its_next_poll()
    {
        AllShow(1, 0);
        Stamp();

        _time.Set(-Hour);

        Assert.Equal(0, Stamp());
    }

    [Fact]
    public void A_ring_of_one_goes_on_from_a_version_whose_time_no_poll_saw()
    {
        AllShow(1, 0);
        _time.Milliseconds += Hour;
        Stamp();

        AllShow(1, -Hour);

        Assert.Equal(0, Stamp());
    }

    [Fact]
    public void Small_steps_are_followed_until_they_add_up_to_the_drift()
    {
        AllShow(3, 0);
        AllShow(3, -40_000);
        Assert.Equal(-40_000, Judged);

        AllShow(3, -80_000);

        Assert.Equal(-40_000, Judged);
    }

    [Fact]
    public void The_lead_shrinks_by_a_thousandth_until_the_clocks_have_caught_up()
    {
        AllShow(3, 100_000);
        AllShow(3, 0);

        _time.Milliseconds += 70_000_000;
        AllShow(3, 0);
        Assert.Equal((30_000L, 30_000L), (Stamp(), Judged));

        _time.Milliseconds += 70_000_000;
        AllShow(3, 0);
        Assert.Equal((0L, 0L), (Stamp(), Judged));
        Assert.Null(_clock.Keeper.Floor);
    }

    [Fact]
    public void The_second_of_two_clocks_may_step_long_after_the_first()
    {
        AllShow(2, 0);
        Poll(2, 0, Peer(-Hour));
        _time.Milliseconds += 100 * Hour;
        Poll(2, 0, Peer(-Hour));

        AllShow(2, -Hour);

        Assert.Equal(0, Judged);
    }

    [Theory]
    [InlineData(5, true)]
    [InlineData(3, false)]
    public void Clocks_that_are_no_majority_of_the_members_leave_no_lead(int members, bool hasVote)
    {
        _hasVote = hasVote;
        Poll(members, Hour, Peer(Hour));

        AllShow(members, 0);

        Assert.Equal(0, Judged);
    }

    [Fact]
    public void A_steady_clock_that_runs_ahead_is_not_taken_for_a_step()
    {
        AllShow(3, 0);
        _time.Milliseconds += Hour;

        AllShow(3, -Hour);

        Assert.Null(_clock.Keeper.Floor);
    }

    [Theory]
    [InlineData(1UL, 3, Hour)]
    [InlineData(2UL, 1, Hour)]
    [InlineData(2UL, 3, 0)]
    public void The_time_outlasts_a_restart_but_moves_no_other_ring(ulong ring, int members, long expected)
    {
        AllShow(3, Hour);
        _clock = Start();
        _ring = ring;

        AllShow(members, 0);

        Assert.Equal(expected, Judged);
    }

    [Fact]
    public void A_node_that_missed_the_step_learns_the_time_from_one_peer()
    {
        Poll(3, -Hour, Peer(-Hour) with { Floor = True - _clock.Steady });

        Assert.Equal(0, Stamp());
    }

    [Fact]
    public void Sweeps_go_by_the_floor_only_once_a_majority_has_it()
    {
        AllShow(3, 0);
        AllShow(3, -Hour);
        Assert.Equal(True - Hour - Drift, _clock.Expiry.SweepUpTo);

        Poll(3, -Hour, Peer(-Hour), Peer(-Hour) with { Floor = True - _clock.Steady });

        Assert.Equal(True - Drift, _clock.Expiry.SweepUpTo);
    }

    public void Dispose() => _clock.Dispose();

    private HybridClock Start()
    {
        _clock?.Dispose();
        var settings = new ClockSettings(TimeSpan.FromMilliseconds(Drift), TimeSpan.FromSeconds(3));
        return new HybridClock(_time, _ceiling, 1, settings, new MemoryProvisional());
    }

    private long Stamp()
    {
        Assert.True(_clock.TryNext(out var version), _clock.Hindrance);
        return version.Milliseconds - True;
    }

    private PeerClock Peer(long ahead) =>
        new("peer", new ClockReading(True + ahead - _clock.Steady, True + ahead - _clock.Steady), true);

    private void AllShow(int members, long ahead) =>
        Poll(members, ahead, [.. Enumerable.Repeat(Peer(ahead), members - 1)]);

    private void Poll(int members, long ahead, params PeerClock[] peers)
    {
        _time.Set(True + ahead - _time.Milliseconds);
        var own = _time.Milliseconds - _clock.Steady;
        _clock.Follow(new ClockPoll(members, _clock.Steady, own, peers) { HasVote = _hasVote, Ring = _ring });
    }
}
