using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Admin;

public sealed class MoveNotesTests
{
    private static readonly RingState Three = Reports.RingOf(3);

    /// <summary>Even an empty memtable has a size.</summary>
    private static readonly NodeReport Empty =
        ClusterAnswersTests.ReportOf("x:1") with { DefaultFrom = 3, Storage = new StorageReport(0, 0, 2048, 0, 0) };

    [Fact]
    public void An_empty_node_with_the_same_setting_joins_without_a_warning() => Assert.Empty(Join(Empty));

    [Fact]
    public void A_joiner_that_is_silent_has_data_or_keeps_other_copies_gets_a_warning()
    {
        Assert.Contains("does not answer yet, and the move waits", Assert.Single(Join(null)));
        Assert.Contains("--join a:1", Assert.Single(Join(Empty with { Storage = Empty.Storage with { Entries = 1 } })));
        Assert.Contains("= all, this node has 3", Assert.Single(Join(Empty with { DefaultFrom = null })));
    }

    [Fact]
    public void Keeping_all_copies_gets_a_warning_from_the_fourth_node_on()
    {
        Assert.Empty(Warnings(Reports.RingOf(2), new TakeIn("x:1"), from: null));
        Assert.Contains("keep 4 copies", Assert.Single(Warnings(Three, new TakeIn("x:1"), from: null)));
    }

    [Fact]
    public void Fewer_nodes_than_a_numeric_default_get_a_warning()
    {
        Assert.Contains("fewer nodes remain (2)", Assert.Single(Warnings(Three, new TakeOut("c:1"), from: 3)));
        Assert.Empty(Warnings(Three, new TakeOut("c:1"), from: 2));
        Assert.Empty(Warnings(Three, new TakeOut("c:1"), from: null));
    }

    [Fact]
    public void A_silent_member_is_named_unless_it_is_dead() => Assert.StartsWith(
        "b:1 does not answer", Assert.Single(Warnings(Three, new DeclareDead("c:1"), from: 2, "b:1", "c:1")));

    [Fact]
    public void A_member_that_cannot_write_is_named_since_it_holds_up_the_move()
    {
        var cluster = Three.Report().With("b:1", report => report.Suffering("cannot-write"));
        var notes = new MoveNotes(Three, Three.Copying(new TakeIn("x:1")), cluster, defaultFrom: 3);

        Assert.Equal(
            "b:1 cannot write (the test says so), and the move waits until it is fixed or removed",
            Assert.Single(notes.Warnings(new Dictionary<string, NodeReport?>())));
    }

    [Fact]
    public void A_cancelled_move_names_the_nodes_that_it_concerned()
    {
        var before = Three.Copying(new TakeIn("x:1"), new TakeOut("c:1"));

        var notes = new MoveNotes(before, before.Copying(new CancelMove()), before.Report(), defaultFrom: 3);

        Assert.Equal(["c:1 stays in the ring", "x:1 will not join"], notes.Effects([]));
    }

    private static IEnumerable<string> Join(NodeReport? joiner) =>
        new MoveNotes(Three, Three.Copying(new TakeIn("x:1")), Three.Report(), defaultFrom: 3)
            .Warnings(new Dictionary<string, NodeReport?> { ["x:1"] = joiner });

    private static IEnumerable<string> Warnings(RingState ring, RingChange change, int? from, params string[] silent) =>
        new MoveNotes(ring, ring.Copying(change), ring.Report(silent), from)
            .Warnings(new Dictionary<string, NodeReport?>());
}
