using KvNode.Membership;
using KvNode.Ring;
using KvNode.Tests.Admin;
using static KvNode.Tests.Ring.ZonedRings;

namespace KvNode.Tests.Ring;

public sealed class OutageTests
{
    [Theory]
    [InlineData(3, "", null)]
    [InlineData(3, "c", null)]
    [InlineData(3, "bc", true)]
    [InlineData(2, "b", true)]
    [InlineData(5, "e", null)]
    [InlineData(5, "de", false)]
    [InlineData(5, "bcde", true)]
    public void An_outage_is_total_only_if_no_partition_has_a_majority(int nodes, string absent, bool? isTotal) =>
        Assert.Equal(isTotal, Without(Unzoned(nodes), absent)?.IsTotal);

    [Fact]
    public void The_loss_of_a_zone_is_no_outage() => Assert.Null(Without(Zoned("xxyyzz"), "ab"));

    [Fact]
    public void A_node_that_has_left_is_joining_or_is_dead_is_not_missed()
    {
        Assert.Null(Without(Unzoned(3).Moved(new TakeOut("b:1"), new TakeOut("c:1")), "bc"));
        Assert.Null(Without(Unzoned(1).Copying(new TakeIn("b:1"), new TakeIn("c:1")), "bc"));
        Assert.Null(Without(Unzoned(3).Copying(new DeclareDead("b:1"), new DeclareDead("c:1")), "bc"));
    }

    [Fact]
    public void The_status_names_the_absent_members_and_the_way_back()
    {
        var warning = Assert.Single(Unzoned(3).ConfiguredAs("- ? ?").Warnings!);

        Assert.StartsWith("2 of the ring's 3 members cannot be reached (b:1, c:1), so 256 of 256", warning);
        Assert.Contains("try another node", warning);
        Assert.Contains("raise replicas", warning);
        Assert.Contains("When most copies are lost", warning);
    }

    private static Outage? Without(RingState ring, string absent) =>
        Outage.Of(HashRing.Of(ring), copies: 3, node => absent.Contains(node.Address[0]));
}
