using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvNode.Tests.Ring;

namespace KvNode.Tests.Admin;

public sealed class MoveGuardsTests
{
    private const string Loss = "would lose a majority of their owners";

    private static readonly RingState Three = Reports.RingOf(3);
    private static readonly RingState Five = Reports.RingOf(5);

    [Fact]
    public void A_node_that_answers_is_not_removed_even_by_force() =>
        Assert.Contains("pbm kv leave c:1", Guards(Three).WhyNotRemove("c:1", isForced: true));

    [Theory]
    [InlineData("up")]
    [InlineData("slow")]
    public void A_node_that_another_one_reaches_is_neither_removed_nor_replaced_even_by_force(string state)
    {
        var guards = Guards(Three, Three.Report("c:1").Seeing("b:1", "c:1", state));

        Assert.Contains("reached by b:1", guards.WhyNotRemove("c:1", isForced: true));
        Assert.Contains("reached by b:1", guards.WhyNotReplace("c:1", "x:1", isForced: true));
    }

    [Fact]
    public void One_unreachable_node_of_three_can_be_removed() =>
        Assert.Null(Guards(Three, Three.Report("c:1").Seeing("b:1", "c:1", "down")).WhyNotRemove("c:1", false));

    [Fact]
    public void A_founder_with_a_new_folder_removes_another_only_by_force()
    {
        var guards = new MoveGuards(HashRing.Of(Three), Three.Report("c:1"), 3) { IsFounding = true };

        Assert.Contains("may hold the only copy", guards.WhyNotRemove("c:1", isForced: false));
        Assert.Contains("may hold the only copy", guards.WhyNotReplace("c:1", "x:1", isForced: false));
        Assert.Null(guards.WhyNotRemove("c:1", isForced: true));
    }

    [Fact]
    public void Half_of_the_members_need_force_even_with_a_joining_node_on_their_side()
    {
        var guards = Guards(Reports.RingOf(4).Copying(new TakeIn("x:1")), "c:1", "d:1");

        Assert.Contains("not a majority (2 of 4)", guards.WhyNotRemove("c:1", isForced: false));
        Assert.Null(guards.WhyNotRemove("c:1", isForced: true));
    }

    [Fact]
    public void The_second_of_two_dead_owners_needs_force_until_the_move_of_the_first_has_ended()
    {
        var first = new DeclareDead("e:1");

        Assert.Null(Guards(Five, "d:1", "e:1").WhyNotRemove("e:1", isForced: false));
        Assert.Contains(Loss, Guards(Five.Copying(first), "d:1", "e:1").WhyNotRemove("d:1", isForced: false));
        Assert.Contains(Loss, Guards(Five.Switched(first), "d:1", "e:1").WhyNotRemove("d:1", isForced: false));
        Assert.Null(Guards(Five.Copying(first), "d:1", "e:1").WhyNotRemove("d:1", isForced: true));
        Assert.Null(Guards(Five.Moved(first), "d:1").WhyNotRemove("d:1", isForced: false));
    }

    [Fact]
    public void Of_two_removals_that_were_allowed_together_the_second_is_judged_again()
    {
        var self = Five.Find("a:1")!;
        var afterFirst = Removal("e:1").ApplyTo(Five, self, now: 0);

        var refusal = Assert.Throws<InvalidOperationException>(() => Removal("d:1").ApplyTo(afterFirst, self, now: 0));

        Assert.Contains(Loss, refusal.Message);

        static GuardedChange Removal(string node)
        {
            return new GuardedChange(HashRing.Of(Five), Decide(HashRing.Of(Five)), Decide);

            RingChange Decide(HashRing ring) =>
                Guards(ring.State!, "d:1", "e:1").WhyNotRemove(node, isForced: false) is { } reason
                    ? throw new InvalidOperationException(reason)
                    : new DeclareDead(node);
        }
    }

    [Fact]
    public void The_owner_of_the_only_copy_needs_force() =>
        Assert.Contains(Loss, Guards(Three, Three.Report("c:1"), copies: 1).WhyNotRemove("c:1", isForced: false));

    [Fact]
    public void A_forced_removal_says_what_it_gives_up()
    {
        Assert.Contains("have lost a majority", Guards(Three, Three.Report("c:1"), copies: 1).OnRemoval("c:1"));
        Assert.Null(Guards(Three, "c:1").OnRemoval("c:1"));
    }

    [Fact]
    public void An_owner_that_is_being_refilled_counts_as_lost()
    {
        var cluster = Three.Report("c:1").Doing("b:1", new TransferReport("refilling", 0, 256, 0, 0));

        Assert.Contains($"256 of 256 partitions {Loss}", Guards(Three, cluster).WhyNotRemove("c:1", isForced: false));
    }

    [Theory]
    [InlineData("cannot-write")]
    [InlineData("cannot-read")]
    public void A_node_whose_storage_fails_must_be_stopped_and_removed(string fault)
    {
        var guards = Guards(Three, Three.Report().With("c:1", report => report.Suffering(fault)));

        Assert.Contains("stop it and run 'pbm kv remove c:1'", guards.WhyNotLeave("c:1"));
        Assert.Contains("stop it and run", guards.WhyNotReplace("c:1", "x:1", isForced: false));
        Assert.Contains("still running. Stop it", guards.WhyNotRemove("c:1", isForced: true));
    }

    [Fact]
    public void An_owner_whose_storage_fails_may_have_lost_its_copies()
    {
        var guards = Guards(Three, Three.Report("c:1").With("b:1", report => report.Suffering("cannot-write")));

        Assert.Contains(Loss, guards.WhyNotRemove("c:1", isForced: false));
        Assert.Null(guards.WhyNotRemove("c:1", isForced: true));
    }

    [Theory]
    [InlineData(3, "b:1", "256 of 256 partitions would have no majority that can store: c:1 has a full disk")]
    [InlineData(3, "c:1", null)]
    [InlineData(5, "b:1", null)]
    public void No_node_leaves_if_the_rest_could_not_store(int nodes, string leaving, string? refusal)
    {
        var ring = Reports.RingOf(nodes);
        var guards = Guards(ring, ring.Report().With("c:1", report => report.Suffering("disk-full")));

        Assert.Null(guards.WhyNotLeave(leaving));
        Assert.Equal(refusal, guards.WhyNotShrink(ring.Copying(new TakeOut(leaving)))?.Split(" (")[0]);
    }

    [Theory]
    [InlineData("a:1", "256 of 256 partitions would have no majority that can store: b:1 has a full disk")]
    [InlineData("c:1", null)]
    public void A_ring_without_a_majority_that_stores_keeps_its_sound_node(string leaving, string? refusal)
    {
        var cluster = Three.Report()
            .With("b:1", report => report.Suffering("disk-full"))
            .With("c:1", report => report.Suffering("disk-full"));

        Assert.Equal(refusal, Guards(Three, cluster).WhyNotShrink(Three.Copying(new TakeOut(leaving)))?.Split(" (")[0]);
    }

    [Fact]
    public void A_silent_member_cannot_leave_but_a_silent_joiner_can()
    {
        var guards = Guards(Three.Copying(new TakeIn("x:1")), "c:1", "x:1");

        Assert.Contains("pbm kv remove c:1", guards.WhyNotLeave("c:1"));
        Assert.Null(guards.WhyNotLeave("x:1"));
        Assert.Null(guards.WhyNotLeave("b:1"));
    }

    [Fact]
    public void Only_a_known_node_is_replaced_and_only_by_a_new_one()
    {
        var guards = Guards(Three);

        Assert.Null(guards.WhyNotReplace("c:1", "x:1", isForced: false));
        Assert.Contains("Its nodes are: a:1, b:1, c:1", guards.WhyNotReplace("y:1", "x:1", isForced: false));
        Assert.Contains("already a member", guards.WhyNotReplace("c:1", "b:1", isForced: false));
        Assert.Contains("empty folder", guards.WhyNotReplace("c:1", "c:1", isForced: false));
    }

    private static MoveGuards Guards(RingState ring, params string[] silent) => Guards(ring, ring.Report(silent));

    private static MoveGuards Guards(RingState ring, ClusterReport cluster, int copies = 3) =>
        new(HashRing.Of(ring), cluster, copies) { IsFounding = false };
}
