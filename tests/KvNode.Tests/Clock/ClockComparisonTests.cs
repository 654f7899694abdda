using FsCheck.Fluent;
using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>Times in seconds, ahead of this node's clock. The allowed drift is a minute.</summary>
public sealed class ClockComparisonTests
{
    private const int MaxDrift = 60_000;

    [Theory]
    [InlineData(1, new int[0], "Agrees")]
    [InlineData(3, new int[0], "Agrees")]
    [InlineData(3, new[] { 0, 59 }, "Agrees")]
    [InlineData(3, new[] { -66, -66 }, "OddOneOut")]
    [InlineData(3, new[] { 3600, 3650 }, "OddOneOut")]
    // These two do not agree with each other.
    [InlineData(3, new[] { 66, -66 }, "Differs")]
    [InlineData(3, new[] { 100, 200 }, "Differs")]
    // One has the same time as this node.
    [InlineData(3, new[] { 0, 66 }, "Differs")]
    // Two of four are no more than half.
    [InlineData(4, new[] { 0, 66, 66 }, "Differs")]
    [InlineData(4, new[] { 66, 66, 66 }, "OddOneOut")]
    [InlineData(5, new[] { 0, 66, 66, 70 }, "OddOneOut")]
    [InlineData(2, new[] { 66 }, "Differs")]
    // The third one is down.
    [InlineData(3, new[] { 66 }, "Differs")]
    public void A_node_is_the_odd_one_out_when_more_than_half_agree_with_one_another_and_not_with_it(
        int members, int[] others, string verdict) =>
        Assert.Equal(verdict, Compare(members, others).Verdict.ToString());

    [Fact]
    public void It_names_those_who_agree_and_the_least_difference()
    {
        var comparison = Compare(5, -66, -80, -70, 900);

        Assert.Equal(["n0", "n1", "n2"], comparison.Nodes);
        Assert.Equal(66_000, comparison.Difference);
    }

    [Fact]
    public void A_silent_peer_has_no_vote()
    {
        var comparison = ClockComparison.Of(
            3, own: 0, [Peer(0, 66_000, 66_000), Peer(1, 66_000, 66_000) with { IsHeard = false }], MaxDrift,
            isMade: true);

        Assert.Equal(ClockVerdict.Differs, comparison.Verdict);
        Assert.Equal(["n0"], comparison.Nodes);
    }

    [Fact]
    public void The_clock_of_a_node_that_is_down_supports_nobody_who_is_ahead()
    {
        // Set right while the node is down, it would refuse what this one stamps.
        var comparison = ClockComparison.Of(
            3, own: 63_000, [Peer(0, 0, 0) with { IsHeard = false }, Peer(1, 84_000, 84_000) with { IsHeard = false }],
            MaxDrift, isMade: true);

        Assert.Equal(0, comparison.AtLeast.With(63_000));
    }

    [Fact]
    public void The_clock_of_a_node_that_is_down_moves_no_other_clock_ahead()
    {
        var comparison = ClockComparison.Of(
            3, own: 0, [Peer(0, 85_000, 85_000), Peer(1, 78_000, 78_000) with { IsHeard = false }], MaxDrift,
            isMade: true);

        Assert.Equal((0, 0), (comparison.AtLeast.With(0), comparison.AtMost.With(0)));
    }

    [Fact]
    public void A_difference_within_the_round_trip_time_does_not_count() => Assert.Equal(
        ClockVerdict.Agrees,
        ClockComparison.Of(3, own: 0, [Peer(0, 50_000, 70_000), Peer(1, 50_000, 70_000)], MaxDrift, isMade: true)
            .Verdict);

    [Fact]
    public void A_majority_takes_a_version_of_the_rings_time_and_the_drift() => Prop.ForAll(
        Gen.ArrayOf(Gen.Choose(-200_000, 200_000)).Where(others => others.Length is > 0 and < 9).ToArbitrary(),
        others =>
        {
            // The own clock shows 0. Some of the others may never have been heard.
            var members = others.Length + 1 + (Math.Abs(others[0]) % 2);
            var ringTime = RingTime.Of(members, others.Select(other => (long)other)).With(0);

            var known = others.Append(0).ToArray();
            var majority = Math.Min(members / 2 + 1, known.Length);
            Assert.True(known.Count(clock => clock >= ringTime) >= majority);
            Assert.Equal(known.OrderDescending().ElementAt(majority - 1), ringTime);
        }).Holds();

    [Fact]
    public void Overlapping_readings_are_intersected_and_a_conflicting_one_replaces_them()
    {
        var first = ClockReading.Of(shown: 1_000_000, asked: 100, answered: 300);
        var second = ClockReading.Of(shown: 1_000_900, asked: 1_000, answered: 1_100);
        var afterJump = ClockReading.Of(shown: 1_071_000, asked: 1_200, answered: 1_300);

        Assert.Equal(new ClockReading(999_800, 999_901), first.With(second));
        Assert.Equal(afterJump, first.With(second).With(afterJump));
    }

    /// <param name="others">By how many seconds they are ahead.</param>
    private static ClockComparison Compare(int members, params int[] others) => ClockComparison.Of(
        members, own: 0, [.. others.Select((ahead, number) => Peer(number, ahead * 1_000, ahead * 1_000))], MaxDrift,
        isMade: true);

    private static PeerClock Peer(int number, int lowest, int highest) =>
        new($"n{number}", new ClockReading(lowest, highest), IsHeard: true);
}
