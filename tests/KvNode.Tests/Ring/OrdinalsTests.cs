using KvNode.Membership;
using KvNode.Ring;

namespace KvNode.Tests.Ring;

public sealed class OrdinalsTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(7)]
    [InlineData(1000)]
    [InlineData(1024)]
    public void Every_ordinal_beyond_the_first_members_has_exactly_one_giver(int founders)
    {
        var given = Enumerable.Range(0, HashRing.MaxMembers).SelectMany(giver => Ordinals.GivenBy(giver, founders));

        Assert.Equal(Enumerable.Range(founders, HashRing.MaxMembers - founders), given.Order());
    }

    [Fact]
    public void In_a_ring_of_three_each_first_member_can_take_in_nine()
    {
        Assert.Equal([3, 6, 12, 24, 48, 96, 192, 384, 768], Ordinals.GivenBy(0, founders: 3));
        Assert.Equal([9, 15, 27, 51, 99, 195, 387, 771], Ordinals.GivenBy(3, founders: 3));
    }

    /// <summary>
    /// Nodes take in others and hear of each other by chance; the past of a ring is all that any of them ever knew.
    /// </summary>
    [Fact]
    public void No_two_nodes_ever_share_an_ordinal_whoever_takes_them_in_and_hears_of_it()
    {
        var random = new Random(2016);
        for (var run = 0; run < 100; run++)
        {
            var first = RingState.Of("a:1", "b:1", "c:1");
            var known = first.Members.ToDictionary(member => member.Address, _ => first);
            var owners = new Dictionary<int, string>();
            for (var step = 0; step < 60; step++)
            {
                var (one, other) = (Any(known, random), Any(known, random));
                if (random.Next(3) > 0)
                    known[one] = known[one].Merge(known[other]);
                else if (Changed(known[one], one, random) is { } changed)
                    known[one] = changed;
                foreach (var member in known[one].Members)
                    known.TryAdd(member.Address, known[one]);
                foreach (var node in known[one].Nodes)
                {
                    owners.TryAdd(node.Ordinal, node.Address);
                    Assert.Equal(owners[node.Ordinal], node.Address);
                }
            }

            Assert.True(owners.Count > 8, $"only {owners.Count} nodes were ever in the ring");
        }
    }

    private static string Any(Dictionary<string, RingState> known, Random random) =>
        known.Keys.Order(StringComparer.Ordinal).ElementAt(random.Next(known.Count));

    /// <returns>Null when that node has left, has given all away, or is the last one.</returns>
    private static RingState? Changed(RingState ring, string node, Random random)
    {
        var address = $"{(char)('a' + random.Next(20))}:1";
        RingChange change = random.Next(4) == 0 ? new TakeOut(address) : new TakeIn(address);
        try
        {
            return ring.Find(node) is { } self ? change.ApplyTo(ring, self, now: 5) : null;
        }
        catch (InvalidOperationException)
        {
            return null;
        }
    }
}
