using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvNode.Repair.Exchange;
using KvNode.Tests.Repair;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Admin;

public sealed class StopRulesTests
{
    private static readonly RingState Three = Reports.RingOf(3).Started();

    /// <param name="refusal">A part of it; null = <c>a:1</c> may stop.</param>
    [Theory]
    [InlineData(3, "", "", null)]
    [InlineData(3, "a", "", null)]
    [InlineData(3, "", "a", null)]
    [InlineData(3, "b", "", "256 of 256 partitions would have no intact majority: b:1 does not answer")]
    [InlineData(3, "", "b", "256 of 256 partitions would have no intact majority: b:1 is being refilled")]
    [InlineData(4, "b", "", "b:1 does not answer")]
    [InlineData(5, "b", "", null)]
    [InlineData(5, "b", "c", "b:1 does not answer; c:1 is being refilled")]
    public void A_node_may_stop_if_a_majority_of_the_other_owners_is_intact(
        int nodes, string down, string emptied, string? refusal)
    {
        var verdict = Judge(Reports.RingOf(nodes).Started().Emptied(emptied).Survey(copies: nodes, down));

        Assert.Equal((refusal is null, false), (verdict.Refusal is null, verdict.IsFinal));
        Assert.Contains(refusal ?? "", verdict.Refusal ?? "");
    }

    [Fact]
    public void One_shared_partition_is_enough_to_refuse() =>
        Assert.Matches(@"^\d\d of 256", Judge(Reports.RingOf(5).Started().Survey(down: "b")).Refusal);

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void With_fewer_than_three_copies_no_wait_helps(int copies)
    {
        var verdict = Judge(Three.Survey(copies));

        Assert.Contains($"the ring keeps only {copies}", verdict.Refusal);
        Assert.True(verdict.IsFinal);
    }

    [Fact]
    public void A_dead_owner_is_missed_until_the_move_has_ended()
    {
        var replacement = new Together([new TakeIn("x:1"), new DeclareDead("c:1")]);

        Assert.Contains("c:1 is dead", Judge(Three.Copying(replacement).Survey()).Refusal);
        Assert.Contains("c:1 is dead", Judge(Three.Switched(replacement).Survey()).Refusal);
        Assert.Null(Judge(Three.Moved(replacement).Survey()).Refusal);
    }

    [Fact]
    public void Both_placements_of_a_move_need_their_majority()
    {
        var swap = new Together([new TakeIn("x:1"), new TakeOut("c:1")]);

        Assert.Null(Judge(Three.Copying(swap).Survey()).Refusal);
        Assert.Null(Judge(Three.Switched(swap).Survey()).Refusal);
        Assert.Contains("x:1 does not answer", Judge(Three.Copying(swap).Survey(down: "x")).Refusal);
        Assert.Contains("c:1 does not answer", Judge(Three.Switched(swap).Survey(down: "c")).Refusal);
    }

    [Fact]
    public void A_node_that_has_left_may_stop_and_a_mistyped_one_is_refused()
    {
        var roots = Reports.RingOf(4).Started().Moved(new TakeOut("d:1")).Survey();

        Assert.Null(Judge(roots, "d:1").Refusal);
        Assert.Equal(new("it is not in the ring (a:1, b:1, c:1)", IsFinal: true), Judge(roots, "y:1"));
    }

    [Fact]
    public void Two_new_folders_do_not_vouch_for_a_member_that_they_have_never_heard()
    {
        var ring = Reports.RingOf(3).WithEach(node => node.Address == "a:1" ? node : node.Renew(100));

        Assert.Contains("never heard", Judge(ring.Survey(down: "a")).Refusal);
    }

    [Theory]
    [InlineData("stopping", 0, "b:1 is stopping")]
    [InlineData("starting", 0, "b:1 is starting")]
    [InlineData("ready", 2, "b:1 has damaged entries")]
    [InlineData("not-ready", 0, "b:1 is not ready")]
    public void An_owner_that_answers_may_be_unfit_by_its_own_report(string state, int damaged, string refusal)
    {
        var cluster = Three.Report().With(
            "b:1", report => report with { State = state, Storage = new StorageReport(0, 0, 0, 0, damaged) });

        Assert.Contains(refusal, StopRules.Judge(Three.Survey(), ["a:1"], cluster).Refusal);
        Assert.Null(StopRules.Judge(Three.Survey(), ["b:1"], cluster).Refusal);
    }

    [Theory]
    [InlineData("cannot-write", "b:1 cannot write (the test says so)")]
    [InlineData("cannot-read", "b:1 cannot read")]
    [InlineData("disk-full", "b:1 has a full disk")]
    [InlineData("slow-storage", "b:1 has slow storage")]
    public void An_owner_that_cannot_store_counts_in_no_majority_but_may_stop_itself(string fault, string refusal)
    {
        var cluster = Three.Report().With("b:1", report => report.Suffering(fault));

        var verdict = StopRules.Judge(Three.Survey(), ["a:1"], cluster);

        Assert.Contains(refusal, verdict.Refusal);
        Assert.False(verdict.IsFinal);
        Assert.Null(StopRules.Judge(Three.Survey(), ["b:1"], cluster).Refusal);
    }

    [Fact]
    public void An_owner_whose_report_is_late_does_not_count() => Assert.Contains(
        "b:1 has not reported its health in time",
        StopRules.Judge(Three.Survey(), ["a:1"], Three.Report("b:1")).Refusal);

    [Fact]
    public void Two_owners_that_cannot_reach_each_other_are_no_majority_but_either_may_stop()
    {
        var cluster = Three.Report()
            .With("b:1", report => report with { Peers = [new("c:1", "down", null, SilentMs: 9000, 0, 0, 0)] })
            .With("c:1", report => report with { Peers = [new("b:1", "down", null, SilentMs: 9000, 0, 0, 0)] });

        Assert.Contains("b:1 cannot reach", StopRules.Judge(Three.Survey(), ["a:1"], cluster).Refusal);
        Assert.Null(StopRules.Judge(Three.Survey(), ["c:1"], cluster).Refusal);
    }

    private static StopRules.Verdict Judge(TreeRoots roots, string node = "a:1") =>
        StopRules.Judge(roots, [node], roots.Ring.State!.Report());
}
