using KvMessages;
using KvNode.Peers;
using KvNode.Ranges;
using KvNode.Requests;

namespace KvNode.Tests.Ranges;

/// <summary>How long the pages of a listing with <c>waitForAll</c> wait for a node whose reads hang.</summary>
public sealed class HungSourceTests : RangeCoordinatorTest
{
    private const int Hung = 1;

    private static readonly TimeSpan PageTimeout = TimeSpan.FromSeconds(5);
    private static readonly TimeSpan PageTime = TimeSpan.FromMilliseconds(100);

    private TimeSpan _now;

    [Theory]
    [InlineData(3, 1)]
    [InlineData(3, 3)]
    [InlineData(9, 9)]
    [InlineData(60, 60)]
    public void A_listing_that_takes_the_nodes_in_turn_spends_little_of_its_time_waiting(int nodes, int coordinators)
    {
        const int Pages = 50_000;
        var plans = Enumerable.Range(0, coordinators).Select(_ => PlanIn(nodes)).ToList();

        for (var page = 0; page < Pages; page++)
            ListPage(plans[page % coordinators], late: TimeSpan.MaxValue);

        Assert.InRange(_now / (Pages * PageTime), 1, 1.3);
    }

    [Theory]
    [InlineData(0, 11)]
    [InlineData(300, 11)]
    [InlineData(4000, 150)]
    public void A_node_that_answers_again_is_taken_back_and_then_gets_the_whole_timeout(int lateMs, int withinSeconds)
    {
        var plan = PlanIn(nodes: 3);
        while (_now < TimeSpan.FromSeconds(60))
            ListPage(plan, late: TimeSpan.MaxValue);
        var recoveredAt = _now;

        while (!ListPage(plan, TimeSpan.FromMilliseconds(lateMs)))
            Assert.InRange((_now - recoveredAt).TotalSeconds, 0, withinSeconds);

        Assert.True(ListPage(plan, late: 0.9 * PageTimeout));
    }

    [Fact]
    public void A_node_that_only_ordinary_listings_have_given_up_gets_the_whole_timeout()
    {
        var plan = PlanIn(nodes: 3);
        plan.Own.Slow.GivenUp(plan.Sources[Hung].Member.Ordinal, TimeSpan.FromSeconds(1), _now);

        Assert.True(ListPage(plan, late: 0.9 * PageTimeout));
    }

    /// <returns>Whether the page has the node's keys.</returns>
    private bool ListPage(RangePlan plan, TimeSpan late)
    {
        _now += PageTime;
        if (plan.Skips(Hung, _now))
            return false;
        var member = plan.Sources[Hung].Member.Ordinal;
        var allowance = plan.AllowanceOf(Hung, round: 1, _now);
        var answers = late < allowance;
        _now += answers ? late : allowance;
        if (answers)
            plan.Own.Slow.Answered(member, late, _now);
        else if (allowance < PageTimeout)
            plan.Own.Slow.GivenUp(member, allowance, _now);
        else
            plan.Own.Slow.TimedOut(member, allowance, plan.Sources.Length, _now);
        return answers;
    }

    private RangePlan PlanIn(int nodes)
    {
        var ring = HashRing.Of(RingState.Of([.. Enumerable.Range(0, nodes).Select(node => $"n{node}:1")]));
        var peers = new PeerTable(
            ring, ring.Find("n0:1")!, member => new Peer(member, Stage.Health, TimeProvider.System, _ => Client.Ref));
        var settings = Stage.Replication.Settings with { SlowAfter = TimeSpan.FromSeconds(1) };
        var request = ListingRequest.Of(KeyPrefix.Of("k"), after: null, 1000, Quorum.Majority(3), PageTimeout);
        return new RangePlan(
            request with { WaitsForAll = true }, Client.Ref,
            new Replication(peers, Stage.Replication.Clock, settings, TimeProvider.System),
            StoreOf(Long, new MemoryTable()), ring);
    }
}
