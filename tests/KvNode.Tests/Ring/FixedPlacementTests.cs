using System.Security.Cryptography;
using System.Text;
using KvMessages;

namespace KvNode.Tests.Ring;

/// <summary>Nodes of different releases must compute the same from one ring, so these hashes never change.</summary>
public sealed class FixedPlacementTests
{
    /// <summary>The hashes come from a build of commit 7476095.</summary>
    [Theory]
    [InlineData(3, "a4a8b51ea158551b")]
    [InlineData(4, "df38ae2f67294c00")]
    [InlineData(9, "824e760441faa2df")]
    [InlineData(24, "6cb6f74162816fa4")]
    public void Without_zones_each_step_of_a_ring_has_the_released_text_and_placement(int nodes, string hash) =>
        Assert.Equal(hash, HashOf(Life(nodes)));

    [Fact]
    public void A_zoned_ring_keeps_its_text_and_placement() => Assert.Equal(
        "1154c15ce63997db", HashOf([ZonedRings.Zoned("wwwxxyyyyz").Switched(new ReplaceNode("b:1", "k:1", true))]));

    private static IEnumerable<RingState> Life(int nodes)
    {
        var ring = RingState.Of(Enumerable.Range(0, nodes).Select(i => $"node{i}:4053"));
        yield return ring = ring.With(ring.Nodes[1] with { PlacedAs = ring.Nodes[1].Address.ToUpperInvariant() });
        yield return ring = ring.Started().Identified().AtLeast(RingLevel.Conditions);
        yield return ring = ring.Copying(new TakeIn("late:4053"), new CancelMove());
        yield return ring = ring.Copying(new TakeIn("new:4053"), new DeclareDead("node2:4053"), new SetCopies(3));
        ring = new Together([new Renew()]).ApplyTo(ring, ring.Nodes[0], now: 0);
        yield return ring = ring.Switched().Copying(new TakeOut("node1:4053"));
        yield return ring = RingMove.Advance(ring);
        yield return ring.Moved();
    }

    private static string HashOf(IEnumerable<RingState> states)
    {
        var text = new StringBuilder();
        HashRing? ring = null;
        foreach (var state in states)
        {
            ring = HashRing.Of(state, ring);
            text.AppendJoin(' ', state, state.Version, state.Era, state.Changes);
            foreach (var placement in new[] { ring.Former, ring, ring.Next }.OfType<HashRing>())
                text.AppendJoin('\n', Enumerable.Range(0, Key.Partitions).Select(placement.PreferenceList));
        }

        return Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(text.ToString())))[..16];
    }
}
