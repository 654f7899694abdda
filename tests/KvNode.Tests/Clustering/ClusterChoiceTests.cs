using KvMessages.Peer;
using KvNode.Clustering;

namespace KvNode.Tests.Clustering;

public sealed class ClusterChoiceTests
{
    [Fact]
    public void A_node_without_a_cluster_joins_the_largest()
    {
        Assert.Equal(new Join("seat of c"), Alone("b").Next([Peer("a"), Peer("c", 3), Peer("d", 2)]));
        Assert.Equal(new Join("seat of d"), Alone("b").Next([Peer("c", 2, leader: "z"), Peer("d", 2, leader: "y")]));
    }

    [Fact]
    public void Without_a_cluster_the_first_by_name_forms_it()
    {
        Assert.Equal(new Form(), Alone("a").Next([Peer("b"), Peer("c")]));
        Assert.Equal(new Stay(), Alone("b").Next([Peer("a"), Peer("c")]));
        Assert.Equal(new Form(), Alone("c").Next([]));
    }

    [Fact]
    public void A_member_stays_with_those_who_know_it()
    {
        var own = Member("a", 2, "a", "b");
        Assert.Equal(new Stay(), own.Next([Peer("b", 3, knowsReceiver: true)]));
        Assert.True(own.IsWithUs(Peer("b", 3, knowsReceiver: true)));
    }

    [Fact]
    public void Of_two_clusters_the_smaller_one_is_given_up()
    {
        Assert.Equal(new Rejoin(), Member("a", 1, "a").Next([Peer("b", 2)]));
        Assert.Equal(new Stay(), Member("b", 2, "b", "c").Next([Peer("a", 1)]));
    }

    [Fact]
    public void Of_two_of_the_same_size_only_one_is_given_up()
    {
        Assert.Equal(new Stay(), Member("a", 1, "a").Next([Peer("b", 1, leader: "seat of b")]));
        Assert.Equal(new Rejoin(), Member("b", 1, "b").Next([Peer("a", 1, leader: "seat of a")]));
    }

    /// <summary>It was declared dead behind a broken network, and still counts the others as its own.</summary>
    [Fact]
    public void A_removed_member_notices_that_the_others_do_not_know_it()
    {
        Assert.Equal(new Rejoin(), Member("c", 1, "a", "b", "c").Next([Peer("a", 2)]));
        Assert.Equal(new Stay(), Member("a", 2, "a", "b").Next([Peer("c", 1, knowsReceiver: true)]));
    }

    private static ClusterChoice Alone(string node) => new(node, new ClusterRank(0, ""), new HashSet<string>());

    private static ClusterChoice Member(string node, int reached, params string[] known) =>
        new(node, new ClusterRank(reached, $"seat of {node}"), known.Select(name => $"seat of {name}").ToHashSet());

    private static PeerCluster Peer(string node, int members = 0, string leader = "", bool knowsReceiver = false) =>
        new(node, 1, $"seat of {node}", members, leader, knowsReceiver, WantsAnswer: true);
}
