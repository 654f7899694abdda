using KvMessages;
using KvNode.Clock;
using KvNode.Replica.Journaling;

namespace KvNode.Tests.Clock;

/// <summary>All times are milliseconds ahead of the true time.</summary>
public sealed class ExpiryClockTests : IDisposable
{
    private const long Hour = 3_600_000;
    private const long Drift = 60_000;
    private const long Ttl = 600_000;

    private readonly ManualTime _time = new();
    private readonly MemoryCeiling _ceiling = new();
    private readonly MemoryProvisional _provisional = new();
    private HybridClock _clock;
    private Holdover _holdover;

    public ExpiryClockTests() => (_clock, _holdover) = Start();

    /// <summary>Setting the wall clock does not change it.</summary>
    private long True => _time.GetTimestamp();

    private long Judged => _clock.Expiry.Now - True;

    private long? CountedFrom => _clock.Expiry.After(Ttl) - Ttl - True;

    private long? Swept => _clock.Expiry.SweepUpTo + Drift - True;

    [Theory]
    [InlineData(Hour)]
    [InlineData(-Hour)]
    [InlineData(40_000)]
    [InlineData(-40_000)]
    public void One_wrong_clock_of_three_changes_no_expiry_neither_before_nor_after_it_is_compared(long wrong)
    {
        Hear(3, 0, 0);

        _time.Set(wrong);

        Assert.Equal((0, 0, 0), (Judged, CountedFrom, Swept));
        Hear(3, 0, 0);
        Assert.Equal((0, 0, 0), (Judged, CountedFrom, Swept));
    }

    [Theory]
    [InlineData(2, Hour, 0)]
    [InlineData(2, -Hour, 0)]
    [InlineData(3, Hour, 0)]
    [InlineData(3, -Hour, 0)]
    [InlineData(3, 0, Hour)]
    [InlineData(3, 0, -Hour)]
    public void Two_nodes_carry_on_the_time_that_they_agreed_on(int members, long own, long peer)
    {
        Hear(members, 0);

        _time.Set(own);
        Hear(members, peer);

        Assert.Equal((0, 0, Math.Min(own, peer)), (Judged, CountedFrom, Swept));
    }

    [Theory]
    [InlineData(-Hour, 0)]
    [InlineData(0, -Hour)]
    public void Clocks_that_have_never_agreed_set_by_the_later_one_and_judge_by_the_earlier_one(long own, long peer)
    {
        _time.Set(own);

        Hear(3, peer);

        Assert.Equal((-Hour, 0, -Hour), (Judged, CountedFrom, Swept));
    }

    [Theory]
    [InlineData(Hour)]
    [InlineData(-Hour)]
    public void A_node_that_is_cut_off_sets_by_the_last_agreed_time_and_sweeps_nothing(long wrong)
    {
        Hear(3, 0, 0);

        _time.Set(wrong);
        Compare(3, Peer(0) with { IsHeard = false }, Peer(0) with { IsHeard = false });

        Assert.Equal((Math.Min(0, wrong), 0, null), (Judged, CountedFrom, Swept));
    }

    [Fact]
    public void A_minority_whose_clocks_are_ahead_sweeps_nothing_early_even_when_it_meets_a_third_node()
    {
        _time.Set(Hour);

        Hear(5, Hour);
        Assert.Null(Swept);
        Hear(5, Hour, 0);
        Assert.Equal(0, Swept);
    }

    [Fact]
    public void An_answer_without_a_time_allows_no_sweep()
    {
        Compare(3);

        Assert.Null(Swept);
    }

    [Fact]
    public void A_ring_of_one_goes_by_its_own_clock()
    {
        Compare(1);

        _time.Set(Hour);

        Assert.Equal((Hour, Hour, Hour), (Judged, CountedFrom, Swept));
    }

    [Fact]
    public void The_uncertainty_of_a_measurement_does_not_shift_a_right_clock()
    {
        var right = True - _clock.Steady;
        var slow = new PeerClock("slow", new ClockReading(right - 800, right + 900), true);

        Compare(3, slow, slow);

        Assert.Equal((0, 0, -800), (Judged, CountedFrom, Swept));
    }

    [Fact]
    public void A_time_to_live_beyond_all_time_never_ends() => Assert.Null(_clock.Expiry.After(long.MaxValue));

    [Theory]
    [InlineData(0, 0, 0)]
    [InlineData(-Hour, 0, 0)]
    [InlineData(0, -Hour, 0)]
    [InlineData(-Hour, -Hour, Hour)]
    [InlineData(-Hour, Hour, Hour)]
    [InlineData(Hour, 0, Hour)]
    public void A_provisional_write_gets_at_least_its_time_to_live_when_a_peer_is_heard(
        long wrong, long jump, long longer)
    {
        _time.Set(wrong);
        WriteAlone();
        _time.Milliseconds += 5_000;
        _time.Set(jump);
        var (entry, due) = (WriteAlone(), True + Ttl);
        Assert.True(entry.IsLiveAt(_clock.Expiry.Now));
        _time.Milliseconds += 5_000;

        Hear(3, 0, 0);
        _clock.Provisional.Save();

        Assert.InRange(_clock.Provisional.Timed(entry).ExpiresAt!.Value, due, due + longer);
    }

    [Fact]
    public void Nothing_is_swept_until_the_provisional_writes_have_their_final_expiry()
    {
        WriteAlone();
        Assert.Null(Swept);

        Hear(3, 0, 0);
        Assert.Null(Swept);

        _clock.Provisional.Finish(JournalBarrier.OfSyncedCommits);
        Assert.Equal(0, Swept);
    }

    [Fact]
    public void A_provisional_write_of_an_earlier_run_is_corrected_too_and_keeps_that_expiry_over_a_restart()
    {
        _time.Set(-Hour);
        var (entry, due) = (WriteAlone(), True + Ttl);
        _time.Milliseconds += 10_000;
        (_clock, _holdover) = Start();
        Hear(3, 0, 0);
        _clock.Provisional.Save();

        (_clock, _holdover) = Start();

        Assert.Equal(due, _clock.Provisional.Timed(entry).ExpiresAt);
    }

    [Fact]
    public void A_span_that_an_earlier_release_saved_has_no_lag()
    {
        var entry = Entry.Put(Key.Of("k"), Version.Of(1_200, 1, 1), new byte[1], 5_000);

        var timed = ProvisionalSpans.Parse(1, "1001 1501 60000 Settled\n").Timed(entry);

        Assert.Equal((61_200, 5_000), (timed.Version.Milliseconds, timed.ExpiresAt));
    }

    public void Dispose() => _clock.Dispose();

    private (HybridClock, Holdover) Start()
    {
        _clock?.Dispose();
        var clock = new HybridClock(
            _time, _ceiling, 1, new ClockSettings(TimeSpan.FromMilliseconds(Drift), TimeSpan.FromSeconds(3)),
            _provisional);
        return (clock, new Holdover(_ceiling.Saved - Drift));
    }

    private Entry WriteAlone()
    {
        Assert.True(_clock.TryNext(out var version), _clock.Hindrance);
        return Entry.Put(Key.Of("k"), version, new byte[1], _clock.Expiry.After(Ttl));
    }

    private PeerClock Peer(long ahead) =>
        new("peer", new ClockReading(True + ahead - _clock.Steady, True + ahead - _clock.Steady), true);

    private void Hear(int members, params long[] peers) => Compare(members, [.. peers.Select(Peer)]);

    private void Compare(int members, params PeerClock[] peers)
    {
        var own = _time.Milliseconds - _clock.Steady;
        _clock.Comparison =
            _holdover.Apply(ClockComparison.Of(members, own, peers, Drift, isMade: true), members, own, peers);
    }
}
