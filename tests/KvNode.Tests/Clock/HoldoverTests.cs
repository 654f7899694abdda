using KvNode.Clock;

namespace KvNode.Tests.Clock;

public sealed class HoldoverTests
{
    private const long Hour = 3_600_000;

    private Holdover _holdover = new(-100 * Hour);

    [Theory]
    [InlineData(2, -Hour, 0)]
    [InlineData(2, 0, -Hour)]
    [InlineData(2, Hour, 0)]
    [InlineData(2, 0, Hour)]
    [InlineData(3, -Hour, 0)]
    [InlineData(3, 0, -Hour)]
    public void Without_a_majority_a_jump_of_either_clock_leaves_the_time_as_it_is(int members, long own, long peer)
    {
        TimeOf(members, 0, Peer(0));

        Assert.Equal(0, TimeOf(members, own, Peer(peer)));
        Assert.Equal(0, TimeOf(members, own, Peer(peer)));
    }

    [Fact]
    public void A_silent_peer_whose_clock_was_ahead_does_not_confirm_a_jump()
    {
        TimeOf(2, 0, Peer(Hour));

        Assert.Equal(0, TimeOf(2, Hour, Peer(Hour) with { IsHeard = false }));
    }

    [Fact]
    public void A_majority_can_set_the_time_back()
    {
        TimeOf(3, 0, Peer(0), Peer(0));

        Assert.Equal(-Hour, TimeOf(3, -Hour, Peer(-Hour), Peer(0, ringTime: 0)));
    }

    [Fact]
    public void The_time_does_not_stay_ahead_of_all_clocks()
    {
        TimeOf(2, 0, Peer(0));

        Assert.Equal(-Hour, TimeOf(2, -2 * Hour, Peer(-Hour, ringTime: 0)));
    }

    [Fact]
    public void A_node_that_starts_with_its_clock_behind_learns_the_time_from_its_peer() =>
        Assert.Equal(0, TimeOf(2, -Hour, Peer(0, ringTime: 0)));

    [Theory]
    [InlineData(-Hour, 0, 0)]
    [InlineData(0, -Hour, -Hour)]
    public void The_restored_time_counts_only_if_a_peer_confirms_it(long own, long peer, long expected)
    {
        _holdover = new Holdover(0);

        Assert.Equal(expected, TimeOf(2, own, Peer(peer)));
    }

    private static PeerClock Peer(long clock, long? ringTime = null) => new(
        "peer", new ClockReading(clock, clock), true, ringTime is { } time ? new ClockReading(time, time) : null);

    private long TimeOf(int members, long own, params PeerClock[] peers) => _holdover
        .Apply(ClockComparison.Of(members, own, peers, 60_000, isMade: true), members, own, peers).AtLeast.With(own);
}
