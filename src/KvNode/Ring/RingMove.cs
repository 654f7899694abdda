using System.Collections.Immutable;

namespace KvNode.Ring;

/// <summary>
/// The two stages of a change of the members, their zones, or the number of copies. While nodes <em>copy</em>, requests
/// use the old owners. Once the ring is <em>switched</em> they use the new ones, which catch up. docs/design/ring.md
/// explains why this is safe.
/// </summary>
internal static class RingMove
{
    /// <summary>The members before the switch, while nodes catch up; else empty.</summary>
    public static ImmutableArray<RingMember> Former(RingState ring) =>
        IsSwitched(ring) ? ring.MembersWhere(node => node.Status is RingStatus.Up or RingStatus.Departing) : [];

    public static RingLayout ServingLayout(RingState ring) =>
        RingLayout.Of(ring, ring.Members, node => node.PlaceIn(node.Zones.Serving.Name));

    /// <summary>Null unless nodes copy.</summary>
    public static RingLayout? NextLayout(RingState ring)
    {
        if (IsSwitched(ring) || Wanted(ring) is not { IsEmpty: false } members)
            return null;
        var next = RingZones.AreWanted(ring) ? Zoned(ring, members) : new RingLayout(members, []);
        var copies = ring.Header.Copies;
        return next.IsSameAs(ServingLayout(ring)) && copies?.Wanted == copies?.Current ? null : next;
    }

    /// <summary>Null unless nodes catch up.</summary>
    public static RingLayout? FormerLayout(RingState ring) => Former(ring) is { IsEmpty: false } members
        ? RingLayout.Of(ring, members, node => node.PlaceIn(node.Zones.Former.Name))
        : null;

    /// <summary>Ends the present stage. Every live node must have finished it with exactly this state.</summary>
    public static RingState Advance(RingState ring)
    {
        if (IsSwitched(ring))
            return ring.WithEach(Settle).With(ring.Header with { Copies = ring.Header.Copies?.Settle() });
        return NextLayout(ring) is { } next
            ? ring.WithEach(node => Switch(node, next)).With(ring.Header with { Copies = ring.Header.Copies?.Switch() })
            : ring;
    }

    /// <summary>The state once the move under way, and the one that waits behind it, have ended.</summary>
    public static RingState EndOf(RingState ring) =>
        Advance(ring) is var next && next.Version != ring.Version ? EndOf(next) : ring;

    /// <summary>While nodes catch up, the state of a node that has missed the switch; else the state itself.</summary>
    public static RingState WithoutSwitch(RingState ring) => IsSwitched(ring)
        ? ring.WithEach(WithoutSwitch).With(ring.Header with { Copies = ring.Header.Copies?.WithoutSwitch() })
        : ring;

    /// <summary>Whether the ring has ended a stage that the other one has not.</summary>
    public static bool IsAhead(RingState ring, RingState other) => Steps(other.Merge(ring)) > Steps(other);

    private static long Steps(RingState ring) =>
        ring.Nodes.Sum(node => (long)node.Status + node.Zones.Serving.Count) + (ring.Header.Copies?.Step ?? 0);

    private static RingNode Switch(RingNode node, RingLayout next)
    {
        if (next.PlaceOf(node.Member) is var (zone, place))
            node = node with { Zones = node.Zones.Switch(zone, place == node.Address ? null : place) };
        var isDue = node.Status == (next.Members.Contains(node.Member) ? RingStatus.Joining : RingStatus.Up);
        return isDue ? Step(node) : node;
    }

    private static RingNode WithoutSwitch(RingNode node) => node with
    {
        Status = IsInTransit(node) ? node.Status - 1 : node.Status,
        Zones = node.Zones with
        {
            Serving = node.Zones.Former,
            Place = node.Status == RingStatus.Arriving ? null : node.Zones.Place,
        },
    };

    private static RingNode Settle(RingNode node) =>
        (IsInTransit(node) ? Step(node) : node) with { Zones = node.Zones.Settle() };

    /// <summary>
    /// Only the dead go while a joiner waits for its zone, since it may be meant to take over from those who leave.
    /// Likewise if leaves that were given at different nodes add up to all members.
    /// </summary>
    private static ImmutableArray<RingMember> Wanted(RingState ring)
    {
        var waiting = RingZones.Waiting(ring);
        var mayLeave = waiting.Length == 0 && ring.Present.Any(node => node.IsWanted);
        return ring.MembersWhere(node =>
            node.IsWanted ? !waiting.Contains(node) : !mayLeave && node is { Status: RingStatus.Up, IsDead: false });
    }

    /// <summary>
    /// A joiner inherits the place of a member that leaves its zone in the same move, so no other node's share changes.
    /// Otherwise its address is its place, unless a member has inherited that from an earlier node at the address.
    /// </summary>
    private static RingLayout Zoned(RingState ring, ImmutableArray<RingMember> members)
    {
        var serving = ring.Present.Where(node => node.IsMember).ToList();
        var leavers = serving.FindAll(node => !members.Contains(node.Member));
        var names = serving.ToDictionary(node => node.Ordinal, node => node.Place);
        foreach (var joiner in ring.Present.Where(node => !node.IsMember && members.Contains(node.Member)))
        {
            var predecessor = leavers.Find(node => node.Zones.Target == joiner.Zones.Target);
            leavers.RemoveAll(node => node == predecessor);
            names[joiner.Ordinal] = predecessor?.Place
                ?? (names.ContainsValue(joiner.Address) ? $"{joiner.Address}/{joiner.Ordinal}" : joiner.Address);
        }

        return RingLayout.Of(ring, members, node => new ZonePlace(node.Zones.Target!, names[node.Ordinal]));
    }

    private static bool IsSwitched(RingState ring) =>
        ring.Nodes.Any(node => IsInTransit(node) || node.Zones.IsSwitched) || ring.Header.Copies?.IsSwitched == true;

    private static bool IsInTransit(RingNode node) => node.Status is RingStatus.Arriving or RingStatus.Departing;

    private static RingNode Step(RingNode node) => node with { Status = node.Status + 1 };
}
