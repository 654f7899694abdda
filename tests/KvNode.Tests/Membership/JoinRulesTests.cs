using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary><c>b:1</c> calls <c>a:1</c>, which has another ring.</summary>
public sealed class JoinRulesTests
{
    private static readonly RingState Theirs = RingState.Of("a:1", "b:1").Started(at: 100);

    [Theory]
    [InlineData(200, false, true)]
    [InlineData(200, true, true)]
    [InlineData(50, false, true)]
    [InlineData(50, true, false)]
    public void A_ring_of_one_rejoins_unless_its_data_predates_its_membership(long began, bool hasData, bool goes) =>
        Assert.Equal(
            goes ? JoinVerdict.Rejoin : JoinVerdict.Stay, Judge(RingState.Of("a:1").Started(began), Theirs, hasData));

    [Fact]
    public void A_ring_that_only_names_the_node_or_has_declared_it_dead_does_not_get_it()
    {
        var alone = RingState.Of("a:1").Started(at: 200);
        var dead = new DeclareDead("a:1").ApplyTo(Theirs, Theirs.Nodes[1], now: 5);

        Assert.Equal(JoinVerdict.Stay, Judge(alone, RingState.Of("a:1", "b:1"), hasData: false));
        Assert.Equal(JoinVerdict.Stay, Judge(alone, dead, hasData: false));
    }

    [Theory]
    [InlineData(false, true)]
    [InlineData(true, false)]
    public void A_ring_of_one_follows_an_operators_join_only_without_data(bool hasData, bool goes) => Assert.Equal(
        goes ? JoinVerdict.Join : JoinVerdict.Stay,
        Judge(RingState.Of("a:1").Started(), RingState.Of("b:1").Copying(new TakeIn("a:1")), hasData));

    [Fact]
    public void Empty_founders_return_to_the_grown_ring_but_no_member_of_their_own_can_draw_them_into_an_earlier_one()
    {
        var founders = RingState.Of("a:1", "x:1");
        var grown = founders.Moved(new TakeIn("b:1")).Started(at: 100);

        Assert.Equal(JoinVerdict.Rejoin, Judge(founders.Started(at: 200), grown, hasData: false));
        Assert.Equal(JoinVerdict.Stay, Judge(founders.Started(at: 200), grown, hasData: true));
        Assert.Equal(JoinVerdict.Stay, Judge(RingState.Of("a:1", "b:1").Started(at: 200), Theirs, hasData: false));
    }

    private static JoinVerdict Judge(RingState own, RingState other, bool hasData) =>
        JoinRules.Judge(own, other, "a:1", "b:1", hasData);
}
