using FsCheck;
using FsCheck.Fluent;
using KvMessages;
using static KvNode.Tests.Ring.ZonedRings;

namespace KvNode.Tests.Ring;

public sealed class ZonePlacementTests
{
    private static readonly RingState Nine = Zoned("xxxyyyzzz");

    private static Arbitrary<string> Zones => Gen.Choose(1, 14)
        .SelectMany(nodes => Gen.ArrayOf(Gen.Elements("vwxxyyzzz".ToCharArray()), nodes))
        .Select(zones => new string(zones)).ToArbitrary();

    [Fact]
    public void For_every_from_the_zones_differ_by_at_most_one_replica_unless_one_has_no_more_nodes() =>
        Prop.ForAll(Zones, zones =>
        {
            var ring = HashRing.Of(Zoned(zones));
            var sizes = ring.Members.CountBy(member => ring.ZoneOf(member)!).ToDictionary();
            foreach (var list in OwnersIn(ring, RingCopies.All))
            {
                Assert.Equal(zones.Length, list.Distinct().Count());
                var taken = sizes.Keys.ToDictionary(zone => zone, _ => 0);
                foreach (var member in list)
                {
                    var most = ++taken[ring.ZoneOf(member)!];
                    Assert.DoesNotContain(taken, zone => zone.Value < most - 1 && zone.Value < sizes[zone.Key]);
                }
            }
        }).Holds();

    [Fact]
    public void With_three_zones_or_more_no_zone_holds_two_of_three_copies() =>
        Prop.ForAll(Zones.Filter(zones => zones.Distinct().Count() >= 3), zones =>
        {
            var ring = HashRing.Of(Zoned(zones));
            Assert.All(OwnersIn(ring, 3), owners => Assert.Equal(3, owners.DistinctBy(ring.ZoneOf).Count()));
        }).Holds();

    [Theory]
    [InlineData(2, 128)]
    [InlineData(3, 86)]
    [InlineData(8, 32)]
    public void In_three_equal_zones_no_node_holds_more_than_the_mean_rounded_up(int nodesPerZone, int fullest)
    {
        var ring = HashRing.Of(Zoned(string.Concat(Enumerable.Repeat("xyz", nodesPerZone))));

        Assert.Equal(fullest, RingShares.Of(ring, 3).Values.Max());
        Assert.Null(RingShares.Overload(ring, 3));
    }

    [Theory]
    [InlineData(3)]
    [InlineData(RingCopies.All)]
    public void A_mistyped_zone_overloads_its_node(int copies) => Assert.Contains(
        "a:1 (zone w) holds 192 of 256 partitions, more than twice the mean of 31",
        RingShares.Overload(HashRing.Of(Zoned("wxxxxxxxxyyyyyyyyzzzzzzzz")), copies));

    [Fact]
    public void The_same_members_in_other_zones_do_not_reuse_a_known_placement()
    {
        var before = HashRing.Of(Zoned("xyzxyzxyz"));

        var after = HashRing.Of(Nine, before);

        Assert.Equal(OwnersIn(HashRing.Of(Nine), 3), OwnersIn(after, 3));
        Assert.False(after.HasPlacesOf(before));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_successor_takes_exactly_the_place_of_the_old_node_and_so_does_its_own(bool isDead)
    {
        var once = Nine.Moved(new ReplaceNode("d:1", "n:1", isDead));
        var twice = once.Moved(new ReplaceNode("n:1", "o:1", isDead));

        Assert.Equal(ListsOf(Nine).Replace("d:1", "n:1"), ListsOf(once));
        Assert.Equal(ListsOf(Nine).Replace("d:1", "o:1"), ListsOf(twice));
        Assert.Equal(ListsOf(Nine), ListsOf(twice.Moved(new ReplaceNode("o:1", "d:1", isDead))));
    }

    [Fact]
    public void A_replaced_address_that_returns_gets_a_place_of_its_own()
    {
        var ring = Joining(Nine.Moved(new ReplaceNode("d:1", "n:1", IsDead: true)), "d:1", "y").Moved();

        Assert.Equal("d:1", ring.Find("n:1")!.Place);
        Assert.Equal(10, HashRing.Of(ring).Layout.Places.Distinct().Count());
    }

    [Fact]
    public void Of_two_successors_named_at_once_one_inherits()
    {
        var ring = Nine.Copying(new ReplaceNode("d:1", "n:1", IsDead: true))
            .Merge(Nine.Copying(new ReplaceNode("d:1", "o:1", IsDead: true))).Moved();

        Assert.Equal(10, ring.Members.Length);
        Assert.Single(ring.Present, node => node.Place == "d:1");
    }

    [Fact]
    public void Without_zones_a_replacement_is_a_join_and_a_leave() => Assert.Equal(
        Unzoned(4).Moved(new TakeIn("n:1"), new TakeOut("d:1")).ToString(),
        Unzoned(4).Moved(new ReplaceNode("d:1", "n:1", IsDead: false)).ToString());

    private static IEnumerable<RingMember[]> OwnersIn(HashRing ring, int copies) =>
        Enumerable.Range(0, Key.Partitions).Select(partition => ring.Owners(partition, copies).AsSpan().ToArray());
}
