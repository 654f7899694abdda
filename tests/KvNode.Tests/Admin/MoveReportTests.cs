using KvMessages.Admin;
using KvNode.Admin;
using KvNode.Admin.Pbm;
using KvNode.Admin.Moves;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Admin;

/// <summary>What reports and tables say of a ring whose members change.</summary>
public sealed class MoveReportTests
{
    private static readonly RingState Two = Reports.RingOf(2);
    private static readonly Together Swap = new([new TakeIn("x:1"), new TakeOut("a:1")]);

    [Fact]
    public void Every_stage_lists_the_members_and_then_the_other_nodes_with_their_places()
    {
        Assert.Equal("a:1 leaving, b:1 member, x:1 joining", PlacesIn(Two.Copying(Swap)));
        Assert.Equal(
            "b:1 member, x:1 arriving, a:1 departing, y:1 joining",
            PlacesIn(Two.Switched(Swap).Copying(new TakeIn("y:1"))));
        Assert.Equal("b:1 member, x:1 member, a:1 left", PlacesIn(Two.Moved(Swap)));
        Assert.Equal("a:1 member, b:1 dead", PlacesIn(Two.Copying(new DeclareDead("b:1"))));
    }

    [Fact]
    public void A_cluster_counts_as_moving_during_a_cleanup()
    {
        var answers = new ClusterAnswers(HashRing.Of("a:1"), new RingMember("a:1", 0));

        answers.Add(ClusterAnswersTests.ReportOf("a:1") with { Transfer = new("shedding", 0, 0, 0, 0) }, skew: 0);

        Assert.True(answers.Report(now: 0, from: 1).Moving);
    }

    [Fact]
    public void A_wait_goes_on_for_a_live_node_that_missed_the_report_but_not_for_one_that_is_down()
    {
        Assert.False(Two.Report("b:1").Seeing("a:1", "b:1", "up").IsAtRest());
        Assert.True(Two.Report("b:1").Seeing("a:1", "b:1", "down").IsAtRest());
    }

    [Fact]
    public void Moves_shows_each_node_s_progress_or_what_it_waits_for() => Assert.StartsWith(
        """
        NODE  PLACE    STAGE    PARTITIONS  BYTES           TIME LEFT  WAITS FOR
        a:1   leaving  copying  -           -               -          b:1: is down
        b:1   member   unknown  -           -               -          (does not answer: it is gone)
        x:1   joining  copying  1 of 4      1 KiB of 4 KiB  3 s
        The ring is moving: copying, 25 %, 3 s left; no answer from b:1
        The ring is unavailable
        """,
        MoveTables.Moves(Two.Copying(Swap).Report("b:1")
            .Doing("a:1", new TransferReport("copying", 0, 0, 0, 0) { WaitsFor = "b:1: is down" })
            .Doing("x:1", new TransferReport("copying", 1, 4, 1024, 4096) { TimeLeftMs = 2_500 })));

    [Fact]
    public void A_plan_takes_as_long_as_the_node_that_gains_most()
    {
        var after = HashRing.Of(RingMove.EndOf(Two.Switched(Swap).Copying(new TakeIn("y:1"))));

        var plan = MovePlan.Between(HashRing.Of(Two), after, copies: 3, [.. Enumerable.Repeat(1024L, 256)], 4096);

        Assert.Equal(
            """
            NODE  PARTITIONS  GAINS          SHEDS
            a:1   256 -> 0    -              256 (256 KiB)
            b:1   256 -> 256  -              -
            x:1   0 -> 256    256 (256 KiB)  -
            y:1   0 -> 256    256 (256 KiB)  -
            Copies of each key: 2 -> 3
            To copy: about 512 KiB, in at least 64 s at 4 KiB/s per node (kv.repair.move-rate)
            """,
            MoveTables.Plan(plan));
    }

    private static string PlacesIn(RingState ring) =>
        string.Join(", ", ring.Report().Members.Select(member => $"{member.Address} {member.Place}"));
}
