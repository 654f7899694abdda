using FsCheck;
using FsCheck.Fluent;
using static KvNode.Tests.Ring.ZonedRings;

namespace KvNode.Tests.Ring;

/// <summary>Three nodes take random commands, gossip, and end the stages that all have finished.</summary>
public sealed class ZoneMergeTests
{
    private const int Addresses = 7;

    private static Arbitrary<int> Seeds => Gen.Choose(0, 1_000_000).ToArbitrary();

    [Fact]
    public void Requests_switch_only_in_a_new_era_and_to_the_placement_that_all_have_copied() =>
        Prop.ForAll(Seeds, seed => Assert.All(Run(seed), step =>
        {
            var (before, after) = (RingMove.ServingLayout(step.Before), RingMove.ServingLayout(step.After));
            Assert.True(step.After.Includes(step.Before));
            if (step.After.Era == step.Before.Era)
            {
                Assert.True(after.IsSameAs(before));
                return;
            }

            Assert.True(step.After.Era > step.Before.Era && step.After.Changes > step.Before.Changes);
            Assert.True(after.IsSameAs(RingMove.NextLayout(step.Finished)!));
            Assert.True(before.IsSameAs(RingMove.FormerLayout(step.After)!));
            Assert.True(before.Places.IsEmpty || !after.Places.IsEmpty);
            Assert.Distinct(after.Places.Select(place => place.Name));
        })).Holds();

    [Fact]
    public void Every_ring_can_be_read_back_and_comes_to_rest_within_two_moves() =>
        Prop.ForAll(Seeds, seed => Assert.All(Run(seed).Select(step => step.After).TakeLast(10), ring =>
        {
            Assert.Equal(ring.Nodes.ToArray(), RingText.Read(ring.ToString()).Nodes.ToArray());
            var end = ring.Moved().Moved();
            Assert.Same(end, RingMove.Advance(end));
        })).Holds();

    private static IEnumerable<(RingState Before, RingState After, RingState Finished)> Run(int seed)
    {
        var random = new Random(seed);
        var finished = Unzoned(4);
        RingState[] rings = [finished, finished, finished];
        for (var round = 0; round < 12; round++)
        {
            for (var turn = 0; turn < 4; turn++)
            {
                var node = random.Next(rings.Length);
                yield return Set(node, random.Next(5) switch
                {
                    0 => rings[node].Merge(rings[random.Next(rings.Length)]),
                    1 or 2 => rings[node].Copying(new EndStage(finished.Version)),
                    _ => Command(rings[node], random),
                });
            }

            var merged = rings.Aggregate((one, other) => one.Merge(other));
            for (var node = 0; node < rings.Length; node++)
                yield return Set(node, merged);
            finished = merged;
        }

        (RingState, RingState, RingState) Set(int node, RingState ring) => (rings[node], rings[node] = ring, finished);
    }

    /// <summary>The first node stays, since it is the one that takes the commands.</summary>
    private static RingState Command(RingState ring, Random random)
    {
        var (node, other) = (NodeAt(random.Next(1, Addresses)), NodeAt(random.Next(1, Addresses)));
        try
        {
            return random.Next(8) switch
            {
                0 or 1 => ring.Copying(Applying(random.GetString("xyz", Addresses))),
                2 => ring.Copying(new CancelMove()),
                3 => ring.Copying(new TakeOut(node)),
                4 => ring.Copying(new DeclareDead(node)),
                5 => ring.Copying(new ReplaceNode(node, other, IsDead: random.Next(2) == 0)),
                _ => Joining(ring, node, random.GetString("wxyz", 1)),
            };
        }
        catch (InvalidOperationException)
        {
            // A command that is refused changes nothing.
            return ring;
        }
    }
}
