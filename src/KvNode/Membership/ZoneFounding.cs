namespace KvNode.Membership;

/// <summary>The rules for nodes that have a zone while their ring has no identity yet.</summary>
internal static class ZoneFounding
{
    /// <summary>
    /// Applies the configured zones to a ring that is drawing its identity, if every member has a zone and no node
    /// would be overloaded. An overload suggests a mistyped zone, which must not move the data that a restored or
    /// upgraded ring already has.
    /// </summary>
    /// <param name="nodes">The live ones.</param>
    public static RingState Apply(RingState ring, RingNode[] nodes, Func<RingNode, string?> configured)
    {
        var members = Array.FindAll(nodes, node => node.IsMember);
        if (Array.Exists(members, node => configured(node) is null))
            return ring;
        var zoned = RingZones.Apply(ring, members.ToDictionary(node => node.Address, node => configured(node)!));
        zoned = nodes.Except(members)
            .Aggregate(zoned, (state, node) => RingZones.Name(state, node.Address, configured(node)));
        var placement = HashRing.Of(RingMove.ServingLayout(RingMove.EndOf(zoned)));
        return RingShares.Overload(placement, ring.Header.Copies!.Wanted) is null ? zoned : ring;
    }

    /// <summary>
    /// Founders with empty folders begin with a placement that ignores zones. If all nodes of one zone restart with
    /// empty folders while they are cut off, they could form quorums among themselves, and miss the data in the other
    /// zones. So a node with a zone waits until most founders have started.
    /// </summary>
    /// <returns>Null if a node that has a zone may coordinate requests with this ring.</returns>
    public static string? WhyTooEarly(RingState ring)
    {
        if (ring.Identity != 0)
            return null;
        var unheard = FoundingRules.NeverStarted(ring).Count();
        return 2 * unheard < ring.Founders
            ? null
            : $"this node has a new data folder, and has not heard from {unheard} of the ring's {ring.Founders} first "
                + "members. A node with a zone serves once a majority of them has started";
    }
}
