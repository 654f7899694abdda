using System.Collections.Immutable;

namespace KvNode.Ring;

/// <summary>All that the preference lists of a placement depend on.</summary>
/// <param name="places">One for each member, in their order; empty without zones.</param>
internal sealed class RingLayout(ImmutableArray<RingMember> members, ImmutableArray<ZonePlace> places)
{
    private readonly Dictionary<int, ZonePlace> _byOrdinal =
        places.Index().ToDictionary(place => members[place.Index].Ordinal, place => place.Item);

    public ImmutableArray<RingMember> Members => members;

    public ImmutableArray<ZonePlace> Places => places;

    /// <summary>Zoned only if every member has a place.</summary>
    public static RingLayout Of(RingState ring, ImmutableArray<RingMember> members, Func<RingNode, ZonePlace?> placeOf)
    {
        var nodes = ring.Nodes.ToDictionary(node => node.Ordinal);
        var places = members.Select(member => placeOf(nodes[member.Ordinal])).OfType<ZonePlace>().ToImmutableArray();
        return new RingLayout(members, places.Length == members.Length ? places : []);
    }

    public ZonePlace? PlaceOf(RingMember member) => _byOrdinal.GetValueOrDefault(member.Ordinal);

    public bool IsSameAs(RingLayout other) =>
        members.SequenceEqual(other.Members) && places.SequenceEqual(other.Places);

    /// <summary>
    /// The first <paramref name="length"/> positions of each partition's preference list; none depends on a later one.
    /// With zones, a partition ranks the zones and each zone's nodes, and takes one node from each zone in turn. So
    /// every prefix of its list is spread over the zones as evenly as can be.
    /// </summary>
    public RingMember[][] Lists(int length)
    {
        if (places.IsEmpty)
            return Rank(members, member => member.PlacedAs, length);
        var zones = members.OrderBy(NameOf, StringComparer.Ordinal).GroupBy(member => PlaceOf(member)!.Zone)
            .Select(zone => (Name: zone.Key, Lists: Rank(zone.ToArray(), NameOf, length)))
            .OrderBy(zone => zone.Name, StringComparer.Ordinal).ToArray();
        var turns = Rank(zones, zone => zone.Name, length);
        return
        [
            .. turns.Select((ranked, partition) => Interleave(ranked.Select(zone => zone.Lists[partition]))[..length]),
        ];

        string NameOf(RingMember member) => PlaceOf(member)!.Name;
    }

    /// <summary>The sort is stable, so each round keeps the order of the lists.</summary>
    private static RingMember[] Interleave(IEnumerable<RingMember[]> lists) =>
        [.. lists.SelectMany(list => list.Index()).OrderBy(one => one.Index).Select(one => one.Item)];

    /// <summary>For each partition, the items in the order of its preference, up to the most.</summary>
    private static T[][] Rank<T>(IReadOnlyList<T> items, Func<T, string> nameOf, int most)
    {
        var length = Math.Min(most, items.Count);
        var lists = new T[Key.Partitions][];
        for (var partition = 0; partition < lists.Length; partition++)
            lists[partition] = new T[length];

        var placement = new BoundedPlacement(VirtualNodes.Distances(items.Select(nameOf)));
        for (var position = 0; position < length; position++)
        {
            var chosen = placement.NextPosition();
            for (var partition = 0; partition < lists.Length; partition++)
                lists[partition][position] = items[chosen[partition]];
        }

        return lists;
    }
}

/// <summary>Where a member of a zoned ring is placed.</summary>
/// <param name="Name">The text whose hashes place it within its zone. No two members share one.</param>
internal sealed record ZonePlace(string Zone, string Name);
