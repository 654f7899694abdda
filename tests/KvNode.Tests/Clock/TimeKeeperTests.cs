using KvNode.Clock;

namespace KvNode.Tests.Clock;

public sealed class TimeKeeperTests : KeeperRing
{
    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    [InlineData(3, 3)]
    [InlineData(5, 3)]
    public void A_brief_jump_of_a_majority_leaves_no_trace(int members, int jumping)
    {
        Found(members);

        Set(jumping, Day);
        Pass(JumpHold.Duration - 1);
        AssertTime(0, lead: -Day);
        Assert.All(Nodes, node => Assert.NotEqual(ClockVerdict.OddOneOut, node.Comparison.Verdict));
        Assert.All(Nodes, node => Assert.Equal(Now, node.Keeper.Saved!.Time));

        Set(jumping, 0);
        Pass(Day);
        AssertTime(0, lead: 0);
    }

    [Theory]
    [InlineData(1, 1)]
    [InlineData(2, 2)]
    [InlineData(3, 2)]
    [InlineData(5, 5)]
    public void A_jump_that_lasts_is_followed(int members, int jumping)
    {
        Found(members);

        Set(jumping, Day);
        Pass(JumpHold.Duration);
        AssertTime(Day, lead: 0);

        Set(jumping, 0);
        AssertTime(Day, lead: Day);
    }

    [Theory]
    [InlineData(Drift, Drift)]
    [InlineData(Drift + 1, 0)]
    public void Only_a_jump_beyond_the_drift_is_held(long jump, long expected)
    {
        Found(3);

        Set(3, jump);

        AssertTime(expected, lead: expected - jump);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(2 * Drift)]
    public void Each_new_jump_has_to_last(long before)
    {
        Found(3);
        Set(3, Day);
        Set(3, before);
        Pass(JumpHold.Duration / 2);
        Set(3, 2 * Day);

        Pass(JumpHold.Duration - 1);

        AssertTime(0, lead: -2 * Day);
    }

    [Fact]
    public void The_wait_counts_from_the_jump_that_makes_the_majority()
    {
        Found(3);
        Set(1, Day);
        Assert.Equal(ClockVerdict.OddOneOut, Nodes[0].Comparison.Verdict);
        Pass(Day);

        Set(2, Day);
        Pass(JumpHold.Duration - 1);

        AssertTime(0, lead: -Day);
    }

    [Theory]
    [InlineData(1, 0, 0)]
    [InlineData(1, Day, Day)]
    [InlineData(3, 0, 0)]
    [InlineData(3, Day, Day)]
    public void A_hold_survives_a_restart_of_allNodes_and_ends_on_time(int members, long later, long expected)
    {
        Found(members);
        Set(members, Day);

        Now += Drift;
        Array.ForEach(Nodes, Start);
        Pass(JumpHold.Duration - Drift - 1);
        AssertTime(0, lead: -Day);

        Set(members, later);
        Pass(1);
        AssertTime(expected, lead: 0);
    }

    [Theory]
    [InlineData(0, Drift)]
    [InlineData(Day, JumpHold.Duration)]
    public void A_hold_ends_while_the_node_is_down_if_the_jump_has_ended_or_lasted(long clock, long downtime)
    {
        Found(1);
        Set(1, Day);

        Nodes[0].Error = clock;
        Now += downtime;
        Start(Nodes[0]);
        Pass(0);

        AssertTime(clock, lead: 0);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_restart_resumes_no_hold_that_would_take_the_time_back(int members)
    {
        Found(members);
        Set(members, 2 * Drift);

        Array.ForEach(Nodes, node => node.Error = 0);
        Now += 3 * Drift / 2;
        Array.ForEach(Nodes, Start);
        Pass(0);

        AssertTime(0, lead: 0);
    }

    [Fact]
    public void Nodes_that_start_during_a_jump_share_the_hold()
    {
        Found(3);
        Nodes[1].IsUp = Nodes[2].IsUp = false;
        Set(3, Day);

        foreach (var node in Nodes[1..])
        {
            Start(node);
            Pass(0);
            AssertTime(0, lead: -Day);
        }
    }

    [Theory]
    [InlineData(2, 1)]
    [InlineData(3, 1)]
    [InlineData(3, 2)]
    public void Resumed_machines_follow_a_peer_that_kept_running_at_once(int members, int suspended)
    {
        Found(members);
        Array.ForEach(Nodes[..suspended], node => node.IsUp = false);
        Pass(Day);

        foreach (var node in Nodes[..suspended])
        {
            node.StartedAt += Day;
            node.IsUp = true;
            Poll(node, peers: []);
        }

        Pass(0);
        AssertTime(0, lead: 0);
    }

    [Fact]
    public void A_clock_that_no_majority_has_agreed_with_is_corrected_at_once()
    {
        Nodes = [new Node { Error = -Day }, new Node()];
        Array.ForEach(Nodes, Start);
        Pass(0);

        Set(1, 0);

        AssertTime(0, lead: 0);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Clocks_that_had_stepped_back_are_corrected_at_once(int members)
    {
        Found(members);
        Set(members, -Day);
        Pass(Drift);

        Set(members, 0);

        AssertTime(0, lead: 0);
    }

    [Theory]
    [InlineData(1, 0)]
    [InlineData(2, Day)]
    public void Nodes_of_an_older_release_decide_if_they_are_a_majority(int older, long expected)
    {
        Found(3);
        Array.ForEach(Nodes[..older], node => node.IsOlder = true);

        Set(3, Day);

        Assert.Equal(expected, TimeOf(Nodes[2]));
    }

    [Fact]
    public void A_minority_that_has_started_during_the_jump_ends_no_hold()
    {
        Found(5);
        Nodes[3].IsUp = Nodes[4].IsUp = false;
        Set(5, Day);
        Array.ForEach(Nodes[3..], Start);
        Poll(Nodes[3], [Nodes[4]]);
        Poll(Nodes[4], [Nodes[3]]);

        Poll(Nodes[0], Nodes[3..]);
        Pass(0);

        AssertTime(0, lead: -Day);
    }
}
