using FsCheck.Fluent;
using KvMessages;

namespace KvNode.Tests.Ring;

public sealed class HashRingTests
{
    [Fact]
    public void A_single_node_holds_everything()
    {
        var ring = HashRing.Of("127.0.0.1:4053");

        for (var partition = 0; partition < Key.Partitions; partition++)
            Assert.Equal("127.0.0.1:4053", ring.PreferenceList(partition).ToString());
    }

    [Fact]
    public void Two_nodes_are_first_for_exactly_128_partitions_each() => ForRings(2, 2, members =>
    {
        var ring = HashRing.Of(members);
        Assert.Equal(128, CountAt(ring, position: 0, ring.Members[0]));
        Assert.Equal(128, CountAt(ring, position: 0, ring.Members[1]));
    });

    [Fact]
    public void At_every_position_a_node_stands_for_at_most_its_even_share_rounded_up() => ForRings(1, 12, members =>
    {
        var ring = HashRing.Of(members);
        var cap = (Key.Partitions + members.Length - 1) / members.Length;
        for (var position = 0; position < members.Length; position++)
        {
            foreach (var member in ring.Members)
                Assert.InRange(CountAt(ring, position, member), 0, cap);
        }
    });

    [Fact]
    public void Every_preference_list_names_every_node_once() => ForRings(1, 12, members =>
    {
        var ring = HashRing.Of(members);
        for (var partition = 0; partition < Key.Partitions; partition++)
        {
            var list = ring.PreferenceList(partition).AsSpan().ToArray();
            Assert.Equal(ring.Members, list.OrderBy(member => member.Ordinal));
        }
    });

    [Fact]
    public void The_order_of_the_members_does_not_matter() => ForRings(1, 9, members =>
        Assert.Equal(Describe(HashRing.Of(members)), Describe(HashRing.Of(members.Reverse()))));

    /// <summary>
    /// Copies of three replicas (or as many as there are) that a change of one node moves, against that node's even
    /// share of them: less cannot move.
    /// </summary>
    [Fact]
    public void A_node_more_or_less_moves_at_most_1_3_times_its_share_of_the_copies() => ForRings(2, 9, members =>
    {
        var with = HashRing.Of(members);
        var without = HashRing.Of(members.Skip(1));
        var from = Math.Min(3, members.Length - 1);
        var share = from * Key.Partitions / (double)members.Length;

        Assert.InRange(Moved(without, with, from), 0, 1.3 * share);
        Assert.InRange(Moved(with, without, from), 0, 1.3 * share);
    });

    /// <summary>
    /// With more nodes a share is so few partitions that single ones count: 1.2 times on average with eight, at most
    /// 1.5.
    /// </summary>
    [Fact]
    public void A_node_more_or_less_changes_the_first_of_at_most_1_3_times_its_share_of_the_partitions() =>
        ForRings(2, 5, members =>
        {
            var with = HashRing.Of(members);
            var without = HashRing.Of(members.Skip(1));
            var share = Key.Partitions / (double)members.Length;

            Assert.InRange(Moved(without, with, from: 1), 0, 1.3 * share);
            Assert.InRange(Moved(with, without, from: 1), 0, 1.3 * share);
        });

    [Fact]
    public void The_replicas_for_fewer_are_a_prefix_of_those_for_more()
    {
        var ring = HashRing.Of("a:1", "b:1", "c:1", "d:1", "e:1");
        var key = Key.Of("prefix");

        var all = ring.Replicas(key, 5);
        for (var from = 1; from <= 5; from++)
            Assert.Equal(all.AsSpan()[..from].ToArray(), ring.Replicas(key, from).AsSpan().ToArray());
    }

    [Theory]
    [InlineData(0)]
    [InlineData(4)]
    public void Replicas_are_neither_none_nor_more_than_there_are_nodes(int from) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => HashRing.Of("a:1", "b:1", "c:1").Replicas(Key.Of("k"), from));

    [Fact]
    public void An_ordinal_is_the_place_in_the_sorted_list() =>
        Assert.Equal(["a:1", "b:1", "c:1"], HashRing.Of("c:1", "a:1", "b:1").Members.Select(member => member.Address));

    [Fact]
    public void A_member_given_twice_is_refused() =>
        Assert.Contains(
            "a:1 is in the ring twice", Assert.Throws<ArgumentException>(() => HashRing.Of("a:1", "a:1")).Message);

    [Fact]
    public void A_ring_without_members_is_refused() => Assert.Throws<ArgumentException>(() => HashRing.Of());

    [Fact]
    public void A_member_is_found_by_its_address()
    {
        var ring = HashRing.Of("b:1", "a:1");

        Assert.Equal(1, ring.Find("b:1")?.Ordinal);
        Assert.Null(ring.Find("c:1"));
    }

    /// <summary>Changing one of these moves stored data: never without a migration.</summary>
    [Theory]
    [InlineData(0, "1 2 0")]
    [InlineData(1, "0 2 1")]
    [InlineData(100, "0 2 1")]
    [InlineData(255, "1 2 0")]
    public void Golden_preference_lists(int partition, string expected)
    {
        var ring = HashRing.Of("127.0.0.1:4053", "127.0.0.1:4054", "127.0.0.1:4055");

        Assert.Equal(
            expected, string.Join(' ', ring.PreferenceList(partition).AsSpan().ToArray().Select(node => node.Ordinal)));
    }

    [Theory]
    [InlineData(2, 7481054236930260931UL)]
    [InlineData(3, 14842853780104684675UL)]
    [InlineData(5, 837815658121603935UL)]
    [InlineData(8, 7239118032044355818UL)]
    public void Golden_rings(int nodes, ulong expected)
    {
        var ring = HashRing.Of(Enumerable.Range(0, nodes).Select(i => $"node{i}:4053"));

        Assert.Equal(expected, XxHash64.Hash(System.Text.Encoding.UTF8.GetBytes(Describe(ring))));
    }

    private static void ForRings(int least, int most, Action<string[]> claim)
    {
        var name = Gen.Choose(0, 99_999).Select(number => $"10.{number % 7}.{number % 251}.{number}:4053");
        var rings = Gen.Choose(least, most)
            .SelectMany(count => Gen.ArrayOf(name, 2 * count).Select(names => names.Distinct().Take(count).ToArray()))
            .Where(members => members.Length >= least);
        Prop.ForAll(rings.ToArbitrary(), claim).Holds(cases: 60);
    }

    private static int CountAt(HashRing ring, int position, RingMember member)
    {
        var count = 0;
        for (var partition = 0; partition < Key.Partitions; partition++)
            count += ring.PreferenceList(partition)[position] == member ? 1 : 0;
        return count;
    }

    /// <summary>Copies that stand somewhere in the new ring where they did not in the old one.</summary>
    private static int Moved(HashRing old, HashRing current, int from)
    {
        var moved = 0;
        for (var partition = 0; partition < Key.Partitions; partition++)
        {
            var before = old.PreferenceList(partition).First(from).AsSpan().ToArray()
                .Select(member => member.Address).ToHashSet();
            foreach (var member in current.PreferenceList(partition).First(from).AsSpan())
                moved += before.Contains(member.Address) ? 0 : 1;
        }

        return moved;
    }

    private static string Describe(HashRing ring) =>
        string.Join(
            '\n', Enumerable.Range(0, Key.Partitions).Select(partition => ring.PreferenceList(partition).ToString()));
}
