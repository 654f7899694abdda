using KvMessages;
using KvNode.Clustering.Sharding;

namespace KvNode.Tests.Clustering.Sharding;

public sealed class SchedulerPlacementTests
{
    private static readonly HashRing Three = HashRing.Of("a:1", "b:1", "c:1");

    [Fact]
    public void Only_the_schedulers_of_an_unreachable_node_move_each_to_the_next_of_its_list() =>
        Assert.All(Enumerable.Range(0, Key.Partitions), partition =>
        {
            var list = Three.PreferenceList(partition);
            var moves = list[0].Address == "a:1";
            Assert.Equal(list[moves ? 1 : 0].Address, On("b:1", "c:1").NodeOf(partition));
            Assert.Equal(moves, On("b:1", "c:1").IsMisplaced(partition, list[0].Address));
        });

    [Fact]
    public void A_node_in_no_list_gets_no_scheduler() => Assert.Empty(On("d:1").PartitionsOf("d:1"));

    [Fact]
    public void A_scheduler_with_nowhere_to_go_stays() => Assert.False(On("d:1").IsMisplaced(0, "d:1"));

    private static SchedulerPlacement On(params string[] nodes) => new(Three, nodes.ToHashSet());
}
