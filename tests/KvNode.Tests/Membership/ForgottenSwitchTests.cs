using KvMessages;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>A has saved the switch of J's join, has told only J, and has lost its disk.</summary>
public sealed class ForgottenSwitchTests
{
    private const string A = "a:1";
    private const string B = "b:1";
    private const string C = "c:1";
    private const string J = "j:1";
    private const string K = "k:1";
    private const string L = "l:1";
    private const int Copies = 3;

    private static readonly RingState Founded = RingState.Of(A, B, C).Started(at: 10).Identified(copies: Copies);

    private readonly GossipingNodes _nodes = new();
    private readonly RingState _lostFolder;

    public ForgottenSwitchTests()
    {
        _nodes.Start(Founded, A, B, C);
        _nodes.Enter(J, B);
        _nodes.Gossip(A, B, C, J);
        Assert.True(_nodes.TryEndStage(A));
        _nodes.Tell(A, J);
        _lostFolder = _nodes[A];
        _nodes.Enter(A, B);
        _nodes.Gossip(A, B, C);
    }

    [Theory]
    [InlineData(B)]
    [InlineData(C)]
    [InlineData(K)]
    public void The_next_move_keeps_its_writes_when_the_joiner_returns(string hearer)
    {
        var written = SwitchToK();

        _nodes.Gossip(J, hearer);

        AssertKeeps(written);
    }

    [Fact]
    public void It_keeps_them_if_a_member_that_has_missed_its_switch_cancels_it()
    {
        var written = SwitchToK();

        _nodes.Change(B, new CancelMove());
        _nodes.Gossip(J, B);

        AssertKeeps(written);
    }

    [Fact]
    public void It_keeps_them_if_such_a_member_resumes_the_join()
    {
        var written = SwitchToK();

        _nodes.Change(B, new TakeIn(J));
        _nodes.Gossip(J, B);

        AssertKeeps(written);
    }

    [Fact]
    public void It_keeps_them_if_such_a_member_adds_a_node_that_has_its_ring_from_the_joiner()
    {
        var written = SwitchToK();

        _nodes.Change(B, new TakeIn(L));
        _nodes.Enter(L, J);
        _nodes.Gossip(L, B);

        AssertKeeps(written);
    }

    [Theory]
    [InlineData(B)]
    [InlineData(K)]
    public void It_keeps_them_if_an_emptied_node_joins_through_the_joiner(string emptied)
    {
        var written = SwitchToK();

        _nodes.Enter(emptied, J);

        AssertKeeps(written);
    }

    [Fact]
    public void It_keeps_them_if_an_emptied_founder_hears_the_joiner_first()
    {
        var written = SwitchToK();

        var first = RingState.Of(A, B, C);
        _nodes.Start(first.With(first.Find(B)!.Renew(60)), B);
        _nodes.Gossip(J, B);

        AssertKeeps(written);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void It_keeps_them_if_the_lost_folder_returns(bool knowsItIsOld)
    {
        var written = SwitchToK();

        _nodes.Start(_lostFolder, A);
        if (knowsItIsOld)
            _nodes.Change(A, new Renew());
        _nodes.Gossip(A, B);

        AssertKeeps(written);
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void It_keeps_them_if_an_emptied_member_hears_the_lost_folder_first(bool joins)
    {
        var written = SwitchToK();
        var first = RingState.Of(A, B, C);
        _nodes.Start(_lostFolder, A);
        _nodes.Refilling.Add(B);

        if (joins)
            _nodes.Enter(B, A);
        else
            _nodes.Start(first.With(first.Find(B)!.Renew(60)), B);
        _nodes.Gossip(A, B);

        AssertKeeps(written);
    }

    [Theory]
    [InlineData(A, false)]
    [InlineData($"{A} {C}", true)]
    public void An_emptied_member_takes_a_switch_from_two_witnesses(string witnesses, bool isTaken)
    {
        SwitchToK();
        _nodes.Refilling.Add(B);
        _nodes.Enter(B, A);

        _nodes.Gossip([B, .. witnesses.Split(' ')]);

        Assert.Equal(isTaken, _nodes[B].Find(K)!.Status == RingStatus.Arriving);
    }

    [Fact]
    public void Two_emptied_members_take_it_from_the_only_other_one()
    {
        SwitchToK();
        _nodes.Refilling.UnionWith([A, B]);
        _nodes.Enter(A, C);
        _nodes.Enter(B, C);

        _nodes.Gossip(A, B, C);

        Assert.All([A, B], node => Assert.Equal(_nodes[C].Version, _nodes[node].Version));
    }

    [Fact]
    public void The_joiner_gives_up_its_switch_for_a_later_one()
    {
        SwitchToK();
        _nodes.Finish(A, B, C, K);
        var settled = _nodes[A];

        _nodes.Gossip(J, A, B, C, K);

        Assert.All(_nodes.Addresses, node => Assert.Equal(settled.Version, _nodes[node].Version));
    }

    [Fact]
    public void A_join_that_is_still_wanted_finishes()
    {
        _nodes.Finish(A, B, C, J);

        AssertEndsWith(A, B, C, J);
    }

    [Fact]
    public void A_cancelled_joiner_leaves_by_a_move()
    {
        _nodes.Change(B, new CancelMove());

        _nodes.Finish(A, B, C, J);

        AssertEndsWith(A, B, C);
        Assert.Null(_nodes[J].Find(J));
    }

    [Fact]
    public void A_resumed_join_finishes_after_the_next_move()
    {
        SwitchToK();
        _nodes.Change(B, new TakeIn(J));

        _nodes.Finish(J, B, A, C, K);

        AssertEndsWith(A, B, C, J, K);
    }

    [Fact]
    public void A_member_that_is_down_holds_the_switch_up_until_it_is_removed()
    {
        _nodes.Change(B, new TakeIn(K));
        _nodes.Enter(K, B);
        _nodes.Gossip(B, C, J, K);
        Assert.Equal(RingStatus.Joining, _nodes[B].Find(J)!.Status);

        _nodes.Change(B, new DeclareDead(A));
        _nodes.Finish(B, C, J, K);

        AssertEndsWith(B, C, J, K);
    }

    [Fact]
    public void Joiners_finish_the_move_if_all_members_are_removed()
    {
        _nodes.Enter(K, J);
        _nodes.Tell(K, J);
        _nodes.Change(J, new DeclareDead(A), new DeclareDead(B), new DeclareDead(C));

        _nodes.Finish(J, K);

        AssertEndsWith(J, K);
    }

    [Fact]
    public void An_only_member_gets_its_switch_back_from_the_joiner()
    {
        _nodes.Start(RingState.Of(A).Started().Identified(copies: 1).Switched(new TakeIn(J)), J);

        _nodes.Enter(A, J);
        _nodes.Gossip(A, J);

        Assert.Equal(RingStatus.Arriving, _nodes[A].Find(J)!.Status);
    }

    /// <summary>J's join is cancelled, and K joins. All nodes of that move but B learn of its switch.</summary>
    private RingState SwitchToK()
    {
        _nodes.Change(B, new CancelMove());
        _nodes.Enter(K, B);
        _nodes.Gossip(A, B, C, K);
        Assert.True(_nodes.TryEndStage(C));
        _nodes.Tell(C, A, K);
        return _nodes[C];
    }

    private void AssertKeeps(RingState written)
    {
        _nodes.Gossip([.. _nodes.Addresses]);
        Assert.All([A, B, C, K], node => Assert.Empty(PartitionsThatMissWrites(written, _nodes[node])));
        Assert.All([A, B, K], node => Assert.Equal(_nodes[C].Version, _nodes[node].Version));
    }

    private void AssertEndsWith(params string[] members) => Assert.All(members, node =>
    {
        Assert.Equal(members, _nodes[node].Members.Select(member => member.Address));
        Assert.Equal(_nodes[node].Version, RingMove.EndOf(_nodes[node]).Version);
    });

    /// <summary>Where a read's former and serving quorums can both avoid the two owners that took a write.</summary>
    private static IEnumerable<int> PartitionsThatMissWrites(RingState written, RingState read)
    {
        var writing = HashRing.Of(written);
        var reading = HashRing.Of(read);
        return Enumerable.Range(0, Key.Partitions).Where(partition =>
        {
            var owners = OwnersIn(writing);
            return owners.Select(absent => owners.Except([absent])).Any(holders =>
                OwnersIn(reading).Except(holders).Count() >= 2
                && OwnersIn(reading.Former ?? reading).Except(holders).Count() >= 2);

            RingMember[] OwnersIn(HashRing ring) => ring.Owners(partition, Copies).AsSpan().ToArray();
        });
    }
}
