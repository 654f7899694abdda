namespace KvNode.Tests.Ring;

public sealed class RingLineageTests
{
    private static readonly RingState Three = RingState.Of("a:1", "b:1", "c:1");

    [Fact]
    public void Rings_on_the_same_addresses_are_foreign_if_their_identities_differ()
    {
        var (earlier, later) = (Three.Started(at: 1_000).Identified(1), Three.Started(at: 61_000).Identified(2));

        Assert.Equal(
            "its ring was founded at 1970-01-01 00:00:01Z, this node's at 1970-01-01 00:01:01Z",
            later.WhyForeign(earlier));
        Assert.NotNull(earlier.WhyForeign(Three.Started(at: 1_000).Identified(2)));
        Assert.Null(earlier.WhyForeign(Three.Started(at: 61_000).Identified(1)));
    }

    [Fact]
    public void A_folder_without_an_identity_is_told_by_the_first_starts_of_its_members()
    {
        var ring = Three.Started(at: 200).Identified();

        Assert.NotNull(ring.WhyForeign(Three.Started(at: 100)));
        Assert.NotNull(ring.WhyForeign(Three.Started(at: 100).Moved(new DeclareDead("c:1"))));
        Assert.Null(ring.WhyForeign(Three.Started(at: 200)));
    }

    [Fact]
    public void Emptied_founders_merge_with_the_last_one_even_after_meeting_each_other()
    {
        var emptied = Three.With(Three.Nodes[0].Renew(500)).With(Three.Nodes[1].Renew(600));
        var ring = Three.Started().Identified();

        Assert.Null(ring.WhyForeign(emptied));
        Assert.Equal(ring.Identity, emptied.Merge(ring).Identity);
        Assert.Equal([true, true, false], emptied.Merge(ring).Nodes.Select(node => node.HasLostData));
    }
}
