using System.Collections.Immutable;

namespace KvNode.Ring;

/// <summary>
/// The two stages of a change of the members, or of the number of copies. While nodes <em>copy</em>, requests use the
/// old owners. Once the ring is <em>switched</em> they use the new ones, which catch up. docs/design/ring.md explains
/// why this is safe.
/// </summary>
internal static class RingMove
{
    /// <summary>The members to come, while nodes copy; else empty.</summary>
    public static ImmutableArray<RingMember> Next(RingState ring) =>
        !IsSwitched(ring) && Wanted(ring) is var next
        && (!next.SequenceEqual(ring.Members) || ring.Header.Copies?.Wanted != ring.Header.Copies?.Current)
            ? next
            : [];

    /// <summary>The members before the switch, while nodes catch up; else empty.</summary>
    public static ImmutableArray<RingMember> Former(RingState ring) =>
        IsSwitched(ring) ? ring.MembersWhere(node => node.Status is RingStatus.Up or RingStatus.Departing) : [];

    /// <summary>Ends the present stage. Every live node must have finished it with exactly this state.</summary>
    public static RingState Advance(RingState ring)
    {
        if (IsSwitched(ring))
        {
            return ring.WithEach(node => IsInTransit(node) ? Step(node) : node)
                .With(ring.Header with { Copies = ring.Header.Copies?.Settle() });
        }

        var next = Next(ring);
        if (next.IsEmpty)
            return ring;
        return ring.With(ring.Header with { Copies = ring.Header.Copies?.Switch() }).WithEach(node =>
            node.Status == (next.Contains(node.Member) ? RingStatus.Joining : RingStatus.Up) ? Step(node) : node);
    }

    /// <summary>Leaves that were given at different nodes may add up to all members. Then only the dead go.</summary>
    private static ImmutableArray<RingMember> Wanted(RingState ring) =>
        ring.MembersWhere(node => node.IsWanted) is { IsEmpty: false } wanted
            ? wanted
            : ring.MembersWhere(node => node is { Status: RingStatus.Up, IsDead: false });

    private static bool IsSwitched(RingState ring) =>
        ring.Nodes.Any(IsInTransit) || ring.Header.Copies?.IsSwitched == true;

    private static bool IsInTransit(RingNode node) => node.Status is RingStatus.Arriving or RingStatus.Departing;

    private static RingNode Step(RingNode node) => node with { Status = node.Status + 1 };
}
