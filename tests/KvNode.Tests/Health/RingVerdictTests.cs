using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Health;
using KvNode.Tests.Admin;
using KvNode.Tests.Ring;
using static KvNode.Tests.Ring.ZonedRings;

namespace KvNode.Tests.Health;

public sealed class RingVerdictTests
{
    private static readonly RingState Three = Unzoned(3);

    /// <summary>How a node's report shows each fault that a node can tell of itself.</summary>
    private static readonly Dictionary<string, Func<NodeReport, NodeReport>> Showing = new()
    {
        ["cannot-read"] = report => report.Suffering("cannot-read") with { State = "not-ready" },
        ["cannot-write"] = report => report.Suffering("cannot-write") with { State = "not-ready" },
        ["disk-full"] = report => report.Suffering("disk-full"),
        ["slow-storage"] = report => report.Suffering("slow-storage"),
        ["failing-reads"] = report => report.Suffering("failing-reads"),
        ["refilling"] = report => report with { State = "not-ready", Transfer = new("refilling", 0, 256, 0, 0) },
        ["restoring"] = report => report with { State = "not-ready", Transfer = new("restoring", 0, 256, 0, 0) },
        ["data-loss"] = report => report with { Restore = new(7, ["x:1"]) },
        ["damaged"] = report => report with { Storage = report.Storage with { DamagedRows = 1 } },
        ["cut-off"] = report => report with { Peers = [new("a:1", "down", "silent", SilentMs: 3000, 0, 0, 0)] },
        ["flapping"] = report => report with { Observed = [new(report.Address, "flapping", 0, "x")] },
        ["failing-requests"] = report => report with { Observed = [new(report.Address, "failing-requests", 0, "x")] },
        ["failing-replica"] = report => report with { Observed = [new(report.Address, "failing-replica", 0, "x")] },
        ["not-ready"] = report => report with { State = "not-ready", Reason = "the clock is wrong" },
        ["starting"] = report => report with { State = "starting" },
        ["stopping"] = report => report with { State = "stopping" },
    };

    [Fact]
    public void A_ring_without_faults_is_healthy_and_gives_no_reason()
    {
        var health = Without(Three, "").Health!;

        Assert.Equal(("healthy", 0), (health.Status, health.PartitionsWithoutMajority));
        Assert.Empty(health.Reasons);
    }

    [Theory]
    [InlineData("cannot-read", "degraded", "unavailable", true)]
    [InlineData("cannot-write", "degraded", "unavailable", false)]
    [InlineData("disk-full", "degraded", "unavailable", false)]
    [InlineData("slow-storage", "degraded", "unavailable", false)]
    [InlineData("refilling", "degraded", "unavailable", false)]
    [InlineData("restoring", "degraded", "unavailable", false)]
    [InlineData("data-loss", "unavailable", "unavailable", false)]
    [InlineData("damaged", "degraded", "degraded", false)]
    [InlineData("failing-reads", "degraded", "degraded", false)]
    [InlineData("flapping", "degraded", "degraded", false)]
    [InlineData("failing-requests", "degraded", "degraded", false)]
    [InlineData("failing-replica", "degraded", "degraded", false)]
    [InlineData("cut-off", "degraded", "degraded", false)]
    [InlineData("not-ready", "degraded", "degraded", false)]
    [InlineData("starting", "degraded", "degraded", false)]
    [InlineData("stopping", "degraded", "degraded", false)]
    public void A_fault_costs_a_ring_of_three_what_its_kind_says(
        string code, string withOne, string withTwo, bool twoServeNothing)
    {
        var ofOne = Without(Three, "").With("b:1", Showing[code]);
        var (one, two) = (RingVerdict.Of(ofOne), RingVerdict.Of(ofOne.With("c:1", Showing[code])));

        Assert.Equal((withOne, withTwo), (one.Status, two.Status));
        Assert.Equal((false, twoServeNothing), (one.ServesNothing, two.ServesNothing));
        var reason = Assert.Single(one.Report().Reasons);
        Assert.Equal((code, "b:1"), (reason.Code, Assert.Single(reason.Nodes)));
        Assert.Equal(["b:1", "c:1"], two.Report().Reasons[^1].Nodes);
    }

    [Fact]
    public void A_ring_in_which_no_running_member_is_ready_is_unavailable()
    {
        var cluster = Without(Three, "c").With("a:1", Showing["not-ready"]).With("b:1", Showing["not-ready"]);

        Assert.Equal(HealthLevel.Unavailable, RingVerdict.Of(cluster).Level);
    }

    [Fact]
    public void Every_kind_of_fault_has_one_bit_and_a_row_above()
    {
        Assert.Equal(Enum.GetValues<NodeFaults>().Skip(1), FaultKind.All.Select(kind => kind.Flag).Order());
        Assert.Equal(["unreachable", "dead"], FaultKind.All.Select(kind => kind.Code).Except(Showing.Keys));
    }

    [Theory]
    [InlineData(3, "c", "degraded", false)]
    [InlineData(3, "bc", "unavailable", true)]
    [InlineData(2, "b", "unavailable", true)]
    [InlineData(5, "e", "degraded", false)]
    [InlineData(5, "de", "unavailable", false)]
    [InlineData(5, "bcde", "unavailable", true)]
    public void A_ring_serves_nothing_only_if_no_partition_has_a_majority(
        int nodes, string absent, string status, bool servesNothing)
    {
        var verdict = RingVerdict.Of(Without(Unzoned(nodes), absent));

        Assert.Equal((status, servesNothing), (verdict.Status, verdict.ServesNothing));
    }

    [Fact]
    public void The_loss_of_a_zone_only_degrades_a_ring() =>
        Assert.Equal("degraded", Without(Zoned("xxyyzz"), "ab").Health!.Status);

    [Fact]
    public void A_node_that_has_left_is_not_missed_and_an_absent_joiner_costs_no_majority()
    {
        Assert.Equal("healthy", Without(Three.Moved(new TakeOut("b:1"), new TakeOut("c:1")), "bc").Health!.Status);
        var growing = Unzoned(1).Copying(new TakeIn("b:1"), new TakeIn("c:1"));
        Assert.Equal("degraded", Without(growing, "bc").Health!.Status);
    }

    [Fact]
    public void Nobody_is_told_to_bring_back_a_member_that_was_declared_dead()
    {
        var verdict = RingVerdict.Of(Without(Three.Copying(new DeclareDead("b:1"), new DeclareDead("c:1")), "bc"));

        Assert.False(verdict.ServesNothing);
        Assert.Equal(["no-majority", "dead"], verdict.Report().Reasons.Select(reason => reason.Code));
        Assert.DoesNotContain("bring them back", verdict.Outage!.Remedy);
    }

    [Fact]
    public void A_planned_join_is_healthy_although_the_new_node_is_not_ready()
    {
        foreach (var ring in new[] { Three.Copying(new TakeIn("x:1")), Three.Switched(new TakeIn("x:1")) })
            Assert.Equal("healthy", RingVerdict.Of(Without(ring, "").With("x:1", Showing["not-ready"])).Status);
        var starting = Without(Three.Copying(new TakeIn("x:1")), "").With("x:1", Showing["starting"]);
        Assert.Equal("healthy", RingVerdict.Of(starting).Status);
    }

    [Fact]
    public void An_outage_names_the_absent_members_and_the_way_back_also_among_the_warnings()
    {
        var cluster = Without(Three, "bc");

        var warning = Assert.Single(cluster.Warnings!);
        Assert.Equal(RingVerdict.TextOf(cluster.Health!.Reasons[0]), warning);
        Assert.StartsWith("2 of the ring's 3 members cannot be reached (b:1, c:1), so 256 of 256", warning);
        Assert.Contains("try another node", warning);
        Assert.Contains("scale back up", warning);
        Assert.Contains("When most copies are lost", warning);
    }

    [Fact]
    public void A_node_that_is_down_and_one_that_cannot_write_are_an_outage_together()
    {
        var verdict = RingVerdict.Of(Without(Three, "c").With("b:1", Showing["cannot-write"]));

        Assert.Equal((256, false), (verdict.PartitionsWithoutMajority, verdict.ServesNothing));
        Assert.Equal(
            ["c:1 does not answer", "b:1 cannot write (the test says so)"],
            verdict.Report().Reasons.Skip(1).Select(reason => reason.Message));
    }

    [Fact]
    public void A_full_disk_hides_no_other_reason_why_a_node_is_not_ready() => Assert.Equal(
        ["disk-full", "not-ready"],
        RingVerdict.Of(Without(Three, "").With("b:1", report => Showing["not-ready"](report.Suffering("disk-full"))))
            .Report().Reasons.Select(reason => reason.Code));

    [Fact]
    public void A_node_is_not_cut_off_from_one_that_is_down_or_about_to_stop()
    {
        var cluster = Without(Three, "").With("b:1", Showing["cut-off"]);

        Assert.Equal("healthy", RingVerdict.Of(cluster, stopping: ["a:1"]).Status);
        Assert.False(RingVerdict.Of(Without(Three, "a").With("b:1", Showing["cut-off"])).Has("b:1", NodeFaults.CutOff));
    }

    [Fact]
    public void The_faults_of_later_releases_do_no_harm()
    {
        Assert.Equal([new Fault(FaultKind.DiskFull)], Fault.In(NodeFaults.DiskFull | (NodeFaults)(1 << 30)));
        var cluster = Without(Three, "").With("b:1", report => report.Suffering("unheard-of"));
        Assert.NotNull(RingVerdict.Of(cluster).WhyUnreliable("b:1"));
    }

    [Fact]
    public void A_node_in_an_unknown_state_is_not_ready()
    {
        var cluster = Without(Three, "").With("b:1", report => report with { State = "unheard-of" });

        Assert.Equal("not-ready", Assert.Single(RingVerdict.Of(cluster).Report().Reasons).Code);
    }

    [Fact]
    public void An_unknown_stage_or_state_of_a_peer_is_no_fault()
    {
        var cluster = Without(Three, "").With("b:1", report => report with
        {
            Transfer = new("unheard-of", 0, 256, 0, 0),
            Peers = [new("a:1", "unheard-of", "silent", SilentMs: 3000, 0, 0, 0)],
        });

        Assert.Equal(HealthLevel.Healthy, RingVerdict.Of(cluster).Level);
    }

    [Theory]
    [InlineData(null)]
    [InlineData("unheard-of")]
    public void A_missing_or_unknown_place_excuses_no_fault(string? place)
    {
        var cluster = Without(Three, "").With("b:1", Showing["not-ready"]);
        cluster = cluster with { Members = [.. cluster.Members.Select(member => member with { Place = place })] };

        Assert.True(RingVerdict.Of(cluster).Has("b:1", NodeFaults.NotReady));
    }

    [Fact]
    public void A_reason_gives_the_cause_of_each_node_where_they_differ()
    {
        var cluster = Without(Three, "").With("b:1", Showing["not-ready"])
            .With("c:1", report => report with { State = "not-ready", Reason = "a certificate has expired" });

        Assert.Equal(
            "b:1, c:1 are not ready (b:1: the clock is wrong; c:1: a certificate has expired)",
            RingVerdict.Of(cluster).Report().Reasons[0].Message);
    }

    [Fact]
    public void A_reason_stays_short_however_many_nodes_share_it()
    {
        var reason = Without(Unzoned(20), "abcdefghijkl").Health!.Reasons[^1];

        Assert.Equal(12, reason.Nodes.Count);
        Assert.EndsWith("h:1 and 4 more do not answer", reason.Message);
    }

    [Fact]
    public void A_member_that_is_down_is_named_as_holding_up_the_tombstones_that_wait()
    {
        var cluster = Without(Three, "c").With("a:1", Waiting(20)).With("b:1", Waiting(7));

        var health = RingVerdict.Of(cluster).Report();

        Assert.Equal("degraded", health.Status);
        Assert.Equal(["unreachable", "blocks-collection"], health.Reasons.Select(reason => reason.Code));
        Assert.Equal(["c:1"], health.Reasons[1].Nodes);
        Assert.Equal(
            "the collection of tombstones waits for c:1: the other nodes hold 27 that are past their grace period",
            health.Reasons[1].Message);
    }

    [Fact]
    public void Nobody_blocks_the_collection_unless_tombstones_wait_and_a_member_is_down()
    {
        ClusterReport[] clusters =
        [
            Without(Three, "c").With("a:1", Waiting(null)),
            Without(Three, "").With("a:1", Waiting(5)),
            Without(Three.Moved(new TakeOut("c:1")), "c").With("a:1", Waiting(5)),
            Without(Three.Copying(new DeclareDead("c:1")), "c").With("a:1", Waiting(5)),
        ];

        Assert.All(clusters, cluster => Assert.DoesNotContain(
            RingVerdict.Of(cluster).Report().Reasons, reason => reason.Code == RingVerdict.BlocksCollection));
    }

    private static Func<NodeReport, NodeReport> Waiting(long? tombstones) =>
        report => report with { AntiEntropy = new(0, 0, 0, null) { UnsettledTombstones = tombstones } };

    private static ClusterReport Without(RingState ring, string absent) =>
        ring.Report(copies: 3, [.. absent.Select(name => $"{name}:1")]);
}
