using KvMessages.Peer;

namespace KvNode.Tests.Membership;

/// <summary>The peers have another ring.</summary>
public sealed class ForeignGossipTests : GossiperTest
{
    [Fact]
    public void A_ring_that_began_with_others_changes_nothing_and_the_warning_says_what_to_do()
    {
        var gossiper = Start();
        var foreign = new RingNews("b:1", RingState.Of("a:1", "b:1").ToString());

        EventFilter.Warning(contains: "b:1 belongs to another ring").ExpectOne(() =>
        {
            gossiper.Tell(foreign, TestActor);
            gossiper.Tell(foreign, TestActor);
            gossiper.Tell(new RingDigest("b:1", 5), TestActor);
            ExpectMsg<RingNews>();
        });

        Assert.Equal(Initial.Version, Peers.Ring.Version);
    }

    [Fact]
    public void A_peer_with_a_foreign_ring_is_sent_this_one_unless_it_is_answering()
    {
        var gossiper = Start();
        var foreign = RingState.Of("a:1", "b:1").ToString();

        gossiper.Tell(new RingNews("b:1", foreign, IsAnswer: true), TestActor);
        gossiper.Tell(new RingNews("b:1", foreign), TestActor);

        Assert.Equal(new RingNews("a:1", Initial.ToString(), IsAnswer: true), ExpectMsg<RingNews>());
        ExpectNoMsg(TimeSpan.FromMilliseconds(50));
    }

    [Fact]
    public void A_node_most_of_whose_ring_has_another_one_is_set_apart_until_one_of_them_is_back()
    {
        var gossiper = Start();
        var foreign = RingState.Of("b:1", "c:1").ToString();

        EventFilter.Error(contains: "most members of this node's ring (b:1, c:1) have a different ring").ExpectOne(() =>
        {
            gossiper.Tell(new RingNews("b:1", foreign), TestActor);
            gossiper.Tell(new RingNews("c:1", foreign), TestActor);
            gossiper.Tell(new RingNews("c:1", foreign), TestActor);
        });
        Assert.NotNull(Node.Status.Reason);
        EventFilter.Info(contains: "ring conflict resolved")
            .ExpectOne(() => gossiper.Tell(new RingDigest("c:1", Initial.Version), TestActor));

        Assert.Null(Node.Status.Reason);
    }
}
