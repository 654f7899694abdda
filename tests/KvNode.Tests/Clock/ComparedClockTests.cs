using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>The versions of a node that knows the clocks of two others.</summary>
public sealed class ComparedClockTests : IDisposable
{
    private readonly ManualTime _time = new();
    private readonly HybridClock _clock;

    public ComparedClockTests() => _clock = new HybridClock(
        _time, new MemoryCeiling(), 1, new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)));

    [Fact]
    public void The_odd_one_out_hands_out_no_versions_and_says_against_whom()
    {
        Compare(3, -66_000, -66_000);

        Assert.False(_clock.TryNext(out _));
        Assert.Equal(
            "this node's clock is 66 s ahead of those of n0 and n1, which agree with each other; refusing writes "
            + "until the difference is below kv.clock.max-drift = 60 s",
            _clock.Hindrance);
    }

    [Fact]
    public void A_jump_of_the_wall_clock_shows_in_no_version_even_before_anybody_has_compared_it()
    {
        Compare(3, 0, 0);
        var right = _time.Milliseconds;

        _time.Set(66_000);

        Assert.True(_clock.TryNext(out var version));
        Assert.Equal(right, version.Milliseconds);
    }

    [Fact]
    public void Of_two_nodes_the_one_ahead_stamps_what_the_other_one_takes()
    {
        Compare(2, -3_600_000);

        Assert.True(_clock.TryNext(out var version));
        Assert.Equal(_time.Milliseconds - 3_600_000, version.Milliseconds);
    }

    [Fact]
    public void A_node_too_far_ahead_of_one_peer_stamps_with_the_time_of_the_majority()
    {
        Compare(3, -57_000, -85_000);

        Assert.True(_clock.TryNext(out var version));
        Assert.Equal(_time.Milliseconds - 57_000, version.Milliseconds);
    }

    [Fact]
    public void A_node_that_is_behind_still_takes_the_versions_of_the_others()
    {
        Compare(3, 90_000, 90_000);

        Assert.True(_clock.TryObserve(Version.Of(_time.Milliseconds + 90_000, 0, 2)));
        Assert.False(_clock.TryObserve(Version.Of(_time.Milliseconds + 151_000, 0, 2)));
    }

    [Fact]
    public void The_ceiling_does_not_follow_a_clock_that_is_wrong()
    {
        var ceiling = new MemoryCeiling();
        using var clock = new HybridClock(
            _time, ceiling, 1, new ClockSettings(TimeSpan.FromSeconds(60), TimeSpan.FromSeconds(3)));
        clock.Comparison = ComparisonOf(clock, 3, 0, 0);
        var right = _time.Milliseconds;

        _time.Set(3_600_000);
        _time.FireTimers();

        Assert.InRange(ceiling.Saved, right, right + 10_000);
    }

    public void Dispose() => _clock.Dispose();

    private void Compare(int members, params int[] others) => _clock.Comparison = ComparisonOf(_clock, members, others);

    /// <param name="others">By how many milliseconds they are ahead of this clock.</param>
    private ClockComparison ComparisonOf(HybridClock clock, int members, params int[] others)
    {
        var own = _time.Milliseconds - clock.Steady;
        return ClockComparison.Of(
            members, own,
            [.. others.Select((ahead, i) => new PeerClock($"n{i}", new ClockReading(own + ahead, own + ahead), true))],
            60_000, isMade: true);
    }
}
