using KvNode.Clock;

namespace KvNode.Tests.Clock;

/// <summary>
/// Whole rings of keepers, which tell each other what probes do. Times are milliseconds ahead of the true time.
/// </summary>
public sealed class TimeKeeperTests
{
    private const long Day = 86_400_000;
    private const long Drift = 60_000;

    private Node[] _nodes = [];
    private long _now = 1_700_000_000_000;

    private IEnumerable<Node> Running => _nodes.Where(node => node.IsUp);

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
        Assert.All(_nodes, node => Assert.NotEqual(ClockVerdict.OddOneOut, node.Comparison.Verdict));
        Assert.All(_nodes, node => Assert.Equal(_now, node.Keeper.Saved!.Time));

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
        Assert.Equal(ClockVerdict.OddOneOut, _nodes[0].Comparison.Verdict);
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
    public void A_hold_survives_a_restart_of_all_nodes_and_ends_on_time(int members, long later, long expected)
    {
        Found(members);
        Set(members, Day);

        _now += Drift;
        Array.ForEach(_nodes, Start);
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

        _nodes[0].Error = clock;
        _now += downtime;
        Start(_nodes[0]);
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

        Array.ForEach(_nodes, node => node.Error = 0);
        _now += 3 * Drift / 2;
        Array.ForEach(_nodes, Start);
        Pass(0);

        AssertTime(0, lead: 0);
    }

    [Fact]
    public void Nodes_that_start_during_a_jump_share_the_hold()
    {
        Found(3);
        _nodes[1].IsUp = _nodes[2].IsUp = false;
        Set(3, Day);

        foreach (var node in _nodes[1..])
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
        Array.ForEach(_nodes[..suspended], node => node.IsUp = false);
        Pass(Day);

        foreach (var node in _nodes[..suspended])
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
        _nodes = [new Node { Error = -Day }, new Node()];
        Array.ForEach(_nodes, Start);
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
        Array.ForEach(_nodes[..older], node => node.IsOlder = true);

        Set(3, Day);

        Assert.Equal(expected, TimeOf(_nodes[2]));
    }

    [Fact]
    public void A_minority_that_has_started_during_the_jump_ends_no_hold()
    {
        Found(5);
        _nodes[3].IsUp = _nodes[4].IsUp = false;
        Set(5, Day);
        Array.ForEach(_nodes[3..], Start);
        Poll(_nodes[3], [_nodes[4]]);
        Poll(_nodes[4], [_nodes[3]]);

        Poll(_nodes[0], _nodes[3..]);
        Pass(0);

        AssertTime(0, lead: -Day);
    }

    private void Found(int members)
    {
        _nodes = [.. Enumerable.Range(0, members).Select(_ => new Node())];
        Array.ForEach(_nodes, Start);
        Pass(0);
    }

    private void Start(Node node)
    {
        node.Keeper = new TimeKeeper(Drift, restored: 0, node.Keeper?.Saved);
        node.StartedAt = _now;
        node.IsUp = true;
        Poll(node, peers: []);
    }

    /// <summary>Sets the wall clocks of the first nodes.</summary>
    private void Set(int count, long error)
    {
        Array.ForEach(_nodes[..count], node => node.Error = error);
        Pass(0);
    }

    /// <summary>Then all poll, until each has heard what the others have learned.</summary>
    private void Pass(long time)
    {
        _now += time;
        foreach (var node in Running.Concat(Running).Concat(Running))
            Poll(node, Running.Where(peer => peer != node));
    }

    private void Poll(Node node, IEnumerable<Node> peers)
    {
        PeerClock[] clocks = [.. peers.Select(peer => ClockOf(peer, node))];
        var poll = new ClockPoll(_nodes.Length, _now - node.StartedAt, node.Own, clocks);
        node.Comparison = node.Keeper.Apply(poll, lastVersion: 0);
    }

    private static PeerClock ClockOf(Node peer, Node reader)
    {
        var shift = reader.StartedAt - peer.StartedAt;
        var held = !peer.IsOlder && peer.Own > peer.Keeper.Counted + Drift ? peer.Keeper.Counted!.Value : peer.Own;
        var told = peer.Keeper.Told + shift is { } time ? new ClockReading(time, time) : (ClockReading?)null;
        return new PeerClock("peer", new ClockReading(held + shift, held + shift), IsHeard: true, told)
        {
            Jump = peer.Own - held,
            Floor = peer.Keeper.Floor + shift,
            IsGuessing = !peer.Keeper.WasAgreed,
        };
    }

    private static long TimeOf(Node node) =>
        node.Comparison.AtLeast.With(node.Keeper.Counted ?? node.Own) - node.StartedAt;

    private void AssertTime(long time, long lead) =>
        Assert.All(Running, node => Assert.Equal((time, lead), (TimeOf(node), node.Comparison.Lead)));

    private sealed class Node
    {
        public TimeKeeper Keeper { get; set; } = null!;

        public ClockComparison Comparison { get; set; } = ClockComparison.None;

        /// <summary>The true time minus the steady clock.</summary>
        public long StartedAt { get; set; }

        public long Error { get; set; }

        public bool IsUp { get; set; }

        /// <summary>Whether it tells its wall clock as it is.</summary>
        public bool IsOlder { get; set; }

        public long Own => StartedAt + Error;
    }
}
