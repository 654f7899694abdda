namespace KvNode.Tests.Ring;

public sealed class RingMoveTests
{
    private static readonly RingState Three = RingState.Of("a:1", "b:1", "c:1");
    private static readonly RingChange[] Swap = [new TakeIn("d:1"), new TakeOut("c:1")];

    [Fact]
    public void Requests_change_their_replicas_once_at_the_switch()
    {
        RingState[] states = [Three, Three.Copying(Swap), Three.Switched(Swap), Three.Moved(Swap)];
        var rings = Array.ConvertAll(states, state => HashRing.Of(state));

        Assert.Equal(["/abc/", "/abc/abd", "abc/abd/", "/abd/"], states.Select(Describe));
        Assert.Equal([true, false, true], rings.Skip(1).Select((ring, i) => ring.HasPlacesOf(rings[i])));
        Assert.All(states, state => Assert.Equal(state.Version, RingText.Read(state.ToString()).Version));
    }

    [Fact]
    public void A_cancellation_ends_the_copying_but_loses_against_a_switch()
    {
        var cancelled = Three.Copying([.. Swap, new CancelMove()]);

        Assert.Equal("/abc/", Describe(cancelled));
        Assert.Equal("abc/abd/", Describe(cancelled.Merge(Three.Switched(Swap))));
        Assert.Throws<InvalidOperationException>(() => Three.Switched(Swap).Copying(new CancelMove()));
    }

    [Fact]
    public void A_change_after_the_switch_is_the_next_move()
    {
        var later = Three.Switched(Swap).Copying(new TakeIn("e:1"), new DeclareDead("b:1"));

        Assert.Equal("abc/abd/", Describe(later));
        Assert.Equal("/abd/ade", Describe(RingMove.Advance(RingText.Read(later.ToString()))));
    }

    [Fact]
    public void A_stage_ends_only_in_the_ring_with_which_all_have_finished_it()
    {
        var copied = Three.Copying(Swap);

        Assert.Equal("abc/abd/", Describe(copied.Copying(new EndStage(copied.Version))));
        Assert.Equal("/abc/abde", Describe(copied.Copying(new TakeIn("e:1"), new EndStage(copied.Version))));
    }

    [Fact]
    public void The_same_members_after_two_moves_or_a_loss_of_data_are_other_replicas()
    {
        RingState[] later =
            [Three.Moved(new TakeIn("d:1")).Moved(new TakeOut("d:1")), Three.With(Three.Nodes[1].Renew(1).Renew(2))];

        Assert.All(later, state => Assert.False(HashRing.Of(state).HasPlacesOf(HashRing.Of(Three))));
    }

    [Fact]
    public void Of_two_nodes_that_pick_one_ordinal_the_one_that_serves_keeps_it()
    {
        var serving = Three.With(new RingNode(3, "e:1", RingStatus.Arriving, 0, 0));
        var joining = Three.With(new RingNode(3, "d:1", RingStatus.Joining, 0, 0));

        Assert.Null(serving.WhyForeign(joining));
        Assert.Equal(serving.Version, serving.Merge(joining).Version);
        Assert.Equal(serving.Version, joining.Merge(serving).Version);
    }

    [Fact]
    public void If_all_living_members_are_to_leave_only_the_dead_go()
    {
        var dead = Three.Copying(new DeclareDead("c:1"));

        Assert.Equal("/abc/ab", Describe(dead.Copying(new TakeOut("a:1")).Merge(dead.Copying(new TakeOut("b:1")))));
    }

    /// <summary>The former, the present and the next members.</summary>
    private static string Describe(RingState ring) => string.Join(
        '/',
        new[] { RingMove.Former(ring), ring.Members, RingMove.NextLayout(ring)?.Members ?? [] }
            .Select(members => string.Concat(members.Select(member => member.Address[0]))));
}
