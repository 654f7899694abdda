namespace KvNode.Ring;

/// <summary>Describes the changes between two ring states, for the log.</summary>
internal static class RingDifference
{
    public static IEnumerable<string> Between(RingState former, RingState current) =>
        current.Nodes
            .Select(node => Describe(former.Nodes.FirstOrDefault(before => before.Ordinal == node.Ordinal), node))
            .Append(former.Identity == current.Identity ? null : $"it has the identity {current.Identity:x16}")
            .Append(current.Allows(RingLevel.Conditions) && !former.Allows(RingLevel.Conditions)
                ? "it allows conditional writes from now on"
                : null)
            .Append(Describe(former.Header.Copies, current.Header.Copies))
            .OfType<string>();

    private static string? Describe(RingCopies? former, RingCopies? copies) =>
        copies is null ? null
        : former?.Current != copies.Current ? $"copies of each key from now on: {RingCopies.TextOf(copies.Current)}"
        : former.Wanted != copies.Wanted ? $"copies of each key after the next move: {RingCopies.TextOf(copies.Wanted)}"
        : null;

    /// <returns>Null when nothing worth a line has happened.</returns>
    private static string? Describe(RingNode? former, RingNode node)
    {
        if (node.Status != former?.Status)
            return $"{node.Address} {Step(node)}";
        if (node.IsDead != former.IsDead)
            return $"{node.Address} was declared dead";
        if (node.IsWanted != former.IsWanted)
            return $"{node.Address} is to be {(node.IsWanted ? "in" : "outside")} the ring";
        return node.HasLostData && node.Incarnation != former.Incarnation
            ? $"{node.Address} has begun with a new data folder: it counts in no quorum until it is refilled"
            : null;
    }

    private static string Step(RingNode node) => node.Status switch
    {
        RingStatus.Joining => "is joining, and copies its share",
        RingStatus.Arriving => "serves its share, and catches up",
        RingStatus.Up => $"is in the ring from now on, as number {node.Ordinal}",
        RingStatus.Departing => "serves its share no more",
        _ => "has left the ring",
    };
}
