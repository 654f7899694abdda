using KvMessages;

namespace KvNode.Tests.Ring;

public sealed class PreferenceListsTests
{
    [Theory]
    [InlineData("-")]
    [InlineData("-------------")]
    [InlineData("xxxxxxx")]
    [InlineData("xyyyyyyyy")]
    [InlineData("wwwxxyyyyz")]
    [InlineData("stuvwxyzzz")]
    public void Lists_of_any_length_begin_as_the_whole_ones(string zones)
    {
        var ring = zones[0] == '-' ? ZonedRings.Unzoned(zones.Length) : ZonedRings.Zoned(zones);
        var layout = RingMove.ServingLayout(ring);
        var whole = layout.Lists(zones.Length);

        for (var length = 1; length < zones.Length; length++)
            Assert.Equal(whole.Select(list => list[..length]), layout.Lists(length));
        Assert.All(whole, list => Assert.Equal(layout.Members, list.OrderBy(member => member.Address)));
    }

    [Fact]
    public void A_join_in_a_ring_of_a_hundred_computes_only_the_positions_of_the_copies()
    {
        var state = RingState.Of(Enumerable.Range(0, 100).Select(i => $"node{i}:4053")).Started().Identified(copies: 3);

        var ring = HashRing.Of(state.Copying(new TakeIn("new:4053")));

        Assert.Equal(3, ring.Replicas(Key.Of("key"), 3).Count);
        Assert.Equal((3, 3), (ring.Lists.Length, ring.Next!.Lists.Length));
    }

    [Fact]
    public void Reading_further_at_least_doubles_the_lists()
    {
        var lists = new PreferenceLists(RingMove.ServingLayout(ZonedRings.Unzoned(20)));

        int[] read = [3, 2, 4, 6, 13, 14, 50];

        Assert.Equal([3, 3, 6, 6, 13, 20, 20], read.Select(positions => lists.Reaching(positions)[0].Length));
    }
}
