namespace KvNode.Ring;

/// <summary>Tells whether two states belong to one ring, and which of two rings on one address came later.</summary>
internal static class RingLineage
{
    /// <summary>Why the states must not be merged; null when they may.</summary>
    public static string? WhyForeign(RingState own, RingState other)
    {
        if (own.Id != other.Id || own.Founders != other.Founders)
            return $"its ring was founded by {Beginning(other)}, this node's by {Beginning(own)}";
        if (WereFoundedApart(own, other))
            return $"its ring was founded at {Founding(other):u}, this node's at {Founding(own):u}";
        return own.Nodes.Join(
            other.Nodes, node => node.Ordinal, node => node.Ordinal,
            (mine, its) => mine.Address == its.Address
                    || mine.Status == RingStatus.Joining || its.Status == RingStatus.Joining
                ? null
                : $"its ring has {its.Address} at ordinal {its.Ordinal}, this node's has {mine.Address}")
            .FirstOrDefault(reason => reason is not null);
    }

    /// <summary>The record of a member that has run in this ring, and that the ring still counts on.</summary>
    public static RingNode? KnownMember(RingState ring, string address) =>
        ring.Find(address) is { First: > 0, IsDead: false, Status: not RingStatus.Joining } known ? known : null;

    /// <summary>Whether another ring has had a member at this address since the node began with its folder.</summary>
    public static bool IsSuperseded(RingState own, RingState other, string address) =>
        KnownMember(other, address)?.Incarnation > own.Find(address)?.Incarnation;

    /// <summary>Moves go on without a node that was declared dead, so what it has decided no longer counts.</summary>
    /// <param name="its">The ring of the <paramref name="sender"/>.</param>
    public static bool IsDead(RingState own, string sender, RingState its)
    {
        // A node that has left has no record in its own ring. It is not an earlier node that died at its address.
        var record = its.Find(sender) ?? (own.Find(sender) is { First: > 0 } started ? started : null);
        return own.Nodes.Any(
            known => known.IsDead && known.Address == sender && (record ?? known).Ordinal == known.Ordinal);
    }

    /// <summary>
    /// Without identities, the first incarnations decide. An emptied founder knows none but its own, and may merge. Two
    /// states that have each seen all their members start, and agree on none of those moments, are two rings.
    /// </summary>
    private static bool WereFoundedApart(RingState one, RingState other) => one.Identity != 0 && other.Identity != 0
        ? one.Identity != other.Identity
        : HaveAllStarted(one) && HaveAllStarted(other) && !FirstStarts(one).Intersect(FirstStarts(other)).Any();

    private static bool HaveAllStarted(RingState ring) =>
        ring.Present.All(node => node.First > 0 || node.IsDead || node.Status == RingStatus.Joining);

    private static IEnumerable<(int Ordinal, long First)> FirstStarts(RingState ring) =>
        ring.Nodes.Where(node => node.First > 0).Select(node => (node.Ordinal, node.First));

    private static DateTimeOffset Founding(RingState ring) => DateTimeOffset.FromUnixTimeMilliseconds(Math.Min(
        FirstStarts(ring).Select(start => start.First).DefaultIfEmpty().Min(),
        DateTimeOffset.MaxValue.ToUnixTimeMilliseconds()));

    private static string Beginning(RingState state) =>
        string.Join(", ", state.Nodes.Take(state.Founders).Select(node => node.Address));
}
