using KvNode.Admin.Moves;
using KvNode.Tests.Ring;
using static KvNode.Tests.Admin.ZonedReports;

namespace KvNode.Tests.Admin;

public sealed class ZoneChecksTests
{
    [Theory]
    [InlineData("x x x y y y z z zz", 3, "i:1 (zone zz) holds 192 of 256")]
    [InlineData("x x x y y y z z zz", RingCopies.All, "twice the mean")]
    [InlineData("x x y y z zz", 3, "may be mistyped: z (e:1), zz (f:1)")]
    [InlineData("x x x y y yy", 3, "may be mistyped: yy (f:1)")]
    [InlineData("x x x y y y z z zz", 5, "may be mistyped: zz (i:1)")]
    public void A_mistyped_zone_needs_force(string zones, int copies, string objection) => Assert.Contains(
        objection, ZoneChecks.Objection(Unzoned(zones.Split(' ').Length, copies), HashRing.Of(Applied(zones, copies))));

    [Theory]
    [InlineData("x y z")]
    [InlineData("x y z x")]
    [InlineData("x y z x y")]
    [InlineData("x y z x y z x")]
    [InlineData("w x y z")]
    [InlineData("w x y z w")]
    public void Evenly_spread_nodes_need_no_force_and_get_no_warning(string zones)
    {
        var placement = HashRing.Of(Applied(zones));

        Assert.Null(ZoneChecks.Objection(Unzoned(placement.Members.Length), placement));
        Assert.Empty(ZoneChecks.Warnings(placement));
    }

    [Fact]
    public void Unevenly_spread_nodes_need_no_force_but_get_a_warning()
    {
        var placement = HashRing.Of(Applied("x x x x y y z z"));

        Assert.Null(ZoneChecks.Objection(Unzoned(8), placement));
        Assert.Contains("4 in x, 2 in y, 2 in z", Assert.Single(ZoneChecks.Warnings(placement)));
    }

    [Fact]
    public void A_joiner_that_opens_a_zone_alone_needs_force_once()
    {
        var before = Applied("x x y y z z").Copying(new TakeIn("g:1"));
        var placement = HashRing.Of(before.Moved(Applying("x x y y z z w")));

        Assert.EndsWith("w (g:1)", ZoneChecks.Objection(before, placement));
        Assert.Null(ZoneChecks.Objection(placement.State!, placement));
        Assert.EndsWith("w (g:1)", Assert.Single(ZoneChecks.Warnings(placement)));
    }

    [Theory]
    [InlineData("x x y y", 3, "x or y")]
    [InlineData("x x y", 3, "x")]
    [InlineData("x y z", 2, "x or y or z")]
    [InlineData("x x y z", RingCopies.All, "x")]
    public void The_zones_that_a_ring_cannot_lose_are_named(string zones, int copies, string named) => Assert.Contains(
        $"if zone {named} goes down", Assert.Single(ZoneChecks.Warnings(HashRing.Of(Applied(zones, copies)))));

    [Fact]
    public void Taking_out_the_third_zone_gets_a_warning()
    {
        var ring = Applied("x x y y z");
        var configured = new Dictionary<string, string?>();

        Assert.Empty(ZoneNotes.OfChange(ring.Copying(new TakeOut("a:1")), configured));
        Assert.Empty(ZoneNotes.OfChange(ring.Copying(new ReplaceNode("e:1", "f:1", IsDead: true)), configured));
        Assert.Contains("x or y", Assert.Single(ZoneNotes.OfChange(ring.Copying(new TakeOut("e:1")), configured)));
    }
}
