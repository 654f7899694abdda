using KvNode.Admin.Pbm;
using KvNode.Admin.Moves;
using KvNode.Tests.Repair;
using KvNode.Tests.Ring;
using static KvNode.Tests.Admin.ZonedReports;

namespace KvNode.Tests.Admin;

/// <summary>What reports and tables say of zones.</summary>
public sealed class ZoneReportTests
{
    private const string Six = "x x y y z z";

    [Theory]
    [InlineData(false, "- - -", null)]
    [InlineData(false, "x - z", "Restart b:1 with --zone")]
    [InlineData(false, "x y z", "configured but not applied")]
    [InlineData(true, "x y z", null)]
    [InlineData(true, "x y ?", null)]
    [InlineData(true, "x y -", "c:1 has no configured zone, but the ring places it in z")]
    [InlineData(true, "x y zz", "c:1 is configured for zone zz, but the ring places it in z")]
    public void The_status_warns_while_configured_and_applied_zones_differ(bool isZoned, string zones, string? warning)
    {
        var cluster = (isZoned ? Applied("x y z") : Unzoned(3)).ConfiguredAs(zones);

        Assert.Equal(warning is null ? null : 1, cluster.Warnings?.Count);
        Assert.Contains(warning ?? "", ClusterTables.Status(cluster));
        Assert.Equal(isZoned, ClusterTables.Status(cluster).Contains("ZONE"));
    }

    [Theory]
    [InlineData(3, RingCopies.All, false)]
    [InlineData(4, RingCopies.All, true)]
    [InlineData(5, 5, false)]
    public void The_status_advises_three_copies_if_nodes_add_no_capacity(int nodes, int copies, bool advises) =>
        Assert.Equal(advises, ClusterTables.Status(Unzoned(nodes, copies).Report()).Contains("'pbm kv copies 3'"));

    [Fact]
    public void Zones_that_are_being_applied_are_shown_without_a_warning_and_a_cancel_names_them()
    {
        var moving = Applied("x y z").Copying(Applying("x y w"));
        var cluster = moving.ConfiguredAs("x y w");

        Assert.Null(cluster.Warnings);
        Assert.Contains("z -> w", ClusterTables.Ring(cluster));
        Assert.Equal(
            ["Zone of c:1: w -> z"], new MoveNotes(moving, moving.Copying(new CancelMove()), cluster, 3).Effects([]));
    }

    [Theory]
    [InlineData("-", "until it names its zone")]
    [InlineData("?", "until it answers with its zone")]
    [InlineData("zz", "its zone zz is not one of the ring's")]
    public void A_joiner_without_a_known_zone_is_waited_for_and_can_be_cancelled(string zone, string reason)
    {
        var ring = Applied("x y z").Copying(new TakeIn("d:1"));
        var cluster = ring.ConfiguredAs($"x y z {zone}");

        Assert.False(cluster.IsAtRest());
        Assert.Contains(reason, MoveTables.Moves(cluster));
        Assert.Null(new MoveGuards(HashRing.Of(ring), cluster, 3) { IsFounding = false }.WhyNotCancel());
        Assert.True(ring.Copying(new CancelMove()).ConfiguredAs("x y z").IsAtRest());
    }

    [Theory]
    [InlineData("x y z", false)]
    [InlineData("x y -", true)]
    [InlineData("x y ?", true)]
    public void A_new_ring_is_not_at_rest_while_it_is_about_to_apply_its_zones(string zones, bool isAtRest) =>
        Assert.Equal(isAtRest, Reports.RingOf(3).ConfiguredAs(zones).IsAtRest());

    [Fact]
    public void A_zone_is_judged_as_a_whole()
    {
        var (roots, cluster) = (Unzoned(6).Survey(), Unzoned(6).Report());
        string[] zone = ["a:1", "b:1"];

        var verdict = StopRules.Judge(roots, zone, cluster);

        Assert.All(zone, node => Assert.Null(StopRules.Judge(roots, [node], cluster).Refusal));
        Assert.Contains("hold 2 of the 3 copies", verdict.Refusal);
        Assert.True(verdict.IsFinal);
    }

    [Fact]
    public void No_zone_may_fail_until_the_move_that_applies_them_has_ended()
    {
        Assert.Empty(MayFail(Unzoned(6).Copying(Applying(Six)), Six));
        Assert.Empty(MayFail(Unzoned(6).Switched(Applying(Six)), Six));
        Assert.Equal(["x", "y", "z"], MayFail(Applied(Six), Six));
    }

    [Fact]
    public void A_node_fails_with_its_configured_zone() =>
        Assert.Equal(["y", "z"], MayFail(Applied(Six), "x x x y z z"));

    [Fact]
    public void While_a_node_is_down_only_its_zone_may_fail() => Assert.Equal(
        """
        NODE  CONFIGURED   APPLIED  PARTITIONS  SHARE
        a:1   x            x        128         50 %
        d:1   (no answer)  x        128         50 %
        b:1   y            y        256         100 %
        c:1   z            z        256         100 %

        ZONE  NODES  MAY FAIL
        x     2      yes
        y     1      no: 128 of 256 partitions would have no intact majority: d:1 does not answer; d: down
        z     1      no: 128 of 256 partitions would have no intact majority: d:1 does not answer; d: down
        """,
        ZoneTables.Overview(
            ZoneOverview.Of(Applied("x y z x").ConfiguredAs("x y z ?"), Applied("x y z x").Survey(down: "d"))));

    private static IEnumerable<string> MayFail(RingState ring, string zones) =>
        ZoneOverview.Of(ring.ConfiguredAs(zones), ring.Survey()).Zones
            .Where(row => row.MayFail).Select(row => row.Zone);
}
