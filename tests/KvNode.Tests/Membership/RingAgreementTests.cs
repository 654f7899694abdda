using KvNode.Tests.Ring;

namespace KvNode.Tests.Membership;

/// <summary>Whether <c>a:1</c> may serve.</summary>
public sealed class RingAgreementTests
{
    private static readonly TimeSpan Memory = TimeSpan.FromMinutes(10);

    private static readonly RingState WithSelf = RingState.Of("a:1", "b:1", "c:1", "d:1");
    private static readonly RingState WithoutSelf = RingState.Of("b:1", "x:1");

    private readonly ManualTime _time = new();

    [Theory]
    [InlineData("a:1", "", true)]
    [InlineData("a:1", "a:1", true)]
    [InlineData("a:1", "a:1 b:1", false)]
    [InlineData("a:1", "a:1 b:1 c:1", false)]
    [InlineData("a:1 b:1 c:1", "c:1 b:1 a:1", true)]
    [InlineData("a:1 b:1 c:1", "a:1 b:1 d:1", true)]
    [InlineData("a:1 b:1 c:1", "a:1 d:1 e:1", false)]
    [InlineData("a:1 b:1", "a:1 b:1 c:1", true)]
    [InlineData("a:1 b:1", "a:1 b:1 c:1 d:1", false)]
    public void A_node_whose_ring_lacks_most_of_its_configured_peers_must_not_serve(
        string ring, string configured, bool serves)
    {
        var reason = Agreement(configured.Split(' ', StringSplitOptions.RemoveEmptyEntries))
            .WhyApart(RingState.Of(ring.Split(' ')));

        Assert.Equal(serves, reason is null);
    }

    [Fact]
    public void The_reason_names_the_members_the_missing_nodes_and_the_remedy()
    {
        var reason = Agreement("a:1", "c:1", "b:1").WhyApart(RingState.Of("a:1"));

        Assert.Contains("the ring stored in the data folder has a:1, but kv.ring.nodes also names b:1, c:1", reason);
        Assert.Contains("start this node with --join", reason);
    }

    [Fact]
    public void Once_members_were_changed_the_ring_counts_and_not_the_configuration()
    {
        var ring = RingState.Of("a:1");
        var joined = new TakeIn("x:1").ApplyTo(ring, ring.Nodes[0], now: 5);
        var left = new TakeOut("b:1").ApplyTo(RingState.Of("a:1", "b:1"), ring.Nodes[0], now: 5);

        Assert.Null(Agreement("a:1", "b:1", "c:1").WhyApart(joined));
        Assert.Null(Agreement("a:1", "b:1", "c:1").WhyApart(left));
    }

    [Fact]
    public void One_member_with_another_ring_never_stops_the_others_and_most_of_them_do()
    {
        var ring = RingState.Of("a:1", "b:1", "c:1");
        var agreement = Agreement("a:1", "b:1", "c:1");

        agreement.RecordOtherRing("b:1", WithSelf);
        Assert.Null(agreement.WhyApart(ring));
        agreement.RecordOtherRing("c:1", WithSelf);
        Assert.Contains("most members of this node's ring (b:1, c:1) have a different ring", agreement.WhyApart(ring));

        agreement.RecordSameRing("b:1");
        Assert.Null(agreement.WhyApart(ring));
    }

    [Fact]
    public void Of_two_nodes_with_different_rings_neither_knows_that_it_is_wrong()
    {
        var agreement = Agreement("a:1", "b:1");

        agreement.RecordOtherRing("b:1", WithoutSelf);

        Assert.Null(agreement.WhyApart(RingState.Of("a:1", "b:1")));
    }

    [Fact]
    public void A_ring_of_one_that_several_others_count_as_theirs_must_not_serve_until_they_give_it_up()
    {
        var ring = RingState.Of("a:1");
        var agreement = Agreement();

        agreement.RecordOtherRing("b:1", WithSelf);
        agreement.RecordOtherRing("x:1", WithoutSelf);
        Assert.Null(agreement.WhyApart(ring));
        agreement.RecordOtherRing("c:1", WithSelf);
        Assert.Contains("a member of the ring of b:1, c:1", agreement.WhyApart(ring));

        _time.Milliseconds += (long)Memory.TotalMilliseconds;
        Assert.Null(agreement.WhyApart(ring));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_lone_node_that_a_ring_has_invited_serves_once_that_is_cancelled(bool isCancelled)
    {
        var inviting = RingState.Of("b:1", "c:1").Started().Copying(new TakeIn("a:1"));
        var other = isCancelled ? inviting.Copying(new TakeOut("a:1")) : inviting;
        var agreement = Agreement();

        agreement.RecordOtherRing("b:1", other);
        agreement.RecordOtherRing("c:1", other);

        Assert.NotNull(other.Find("a:1"));
        Assert.Equal(isCancelled, agreement.WhyApart(RingState.Of("a:1")) is null);
    }

    [Fact]
    public void Strangers_never_stop_a_node_that_shares_its_ring()
    {
        var agreement = Agreement("a:1", "b:1");
        foreach (var stranger in (string[])["w:1", "x:1", "y:1", "z:1"])
            agreement.RecordOtherRing(stranger, WithSelf);

        Assert.Null(agreement.WhyApart(RingState.Of("a:1", "b:1")));
    }

    [Fact]
    public void Another_ring_is_news_once_and_then_rarely()
    {
        var agreement = Agreement();

        Assert.True(agreement.RecordOtherRing("b:1", WithoutSelf));
        _time.Milliseconds += (long)Memory.TotalMilliseconds - 1;
        Assert.False(agreement.RecordOtherRing("b:1", WithoutSelf));
        _time.Milliseconds++;
        Assert.True(agreement.RecordOtherRing("b:1", WithoutSelf));
        Assert.False(agreement.RecordOtherRing("b:1", WithoutSelf));
    }

    [Theory]
    [InlineData("a:1")]
    [InlineData("a:1 b:1")]
    [InlineData("a:1 b:1 c:1")]
    public void One_word_of_a_later_ring_stops_the_folder_of_an_earlier_one_but_not_the_reverse(string members)
    {
        var earlier = RingState.Of(members.Split(' ')).Started(at: 100);
        var later = RingState.Of("a:1", "b:1", "c:1").Started(at: 200);
        var (inEarlier, inLater) = (Agreement(), Agreement());

        inEarlier.RecordOtherRing("b:1", later);
        inLater.RecordOtherRing("b:1", RingState.Of("a:1", "b:1").Started(at: 100));

        Assert.Contains("belongs to an earlier ring", inEarlier.WhyApart(earlier));
        Assert.Null(inLater.WhyApart(later));
    }

    [Fact]
    public void A_majority_that_shares_its_ring_serves_on_beside_a_folder_that_claims_to_be_later()
    {
        var ring = RingState.Of("a:1", "b:1", "c:1");
        var agreement = Agreement();

        agreement.RecordSameRing("c:1");
        agreement.RecordOtherRing("b:1", ring.Started(at: 200));

        Assert.Null(agreement.WhyApart(ring.Started(at: 100)));
    }

    [Fact]
    public void Founders_that_began_anew_stop_when_most_of_their_former_ring_calls()
    {
        var founders = RingState.Of("a:1", "b:1");
        var former = founders.Moved(new TakeIn("c:1"), new TakeIn("d:1"), new TakeIn("e:1")).Started(at: 100);
        var agreement = Agreement("a:1", "b:1");

        agreement.RecordOtherRing("c:1", former);
        agreement.RecordOtherRing("d:1", former);
        Assert.Null(agreement.WhyApart(founders.Started(at: 200)));
        agreement.RecordOtherRing("e:1", former);

        Assert.Contains("a member of the ring of c:1, d:1, e:1", agreement.WhyApart(founders.Started(at: 200)));
    }

    private RingAgreement Agreement(params string[] configured) => new("a:1", configured, Memory, _time);
}
