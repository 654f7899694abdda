namespace KvNode.Ring;

/// <summary>Describes the changes between two ring states, for the log.</summary>
internal static class RingDifference
{
    public static IEnumerable<string> Between(RingState former, RingState current) =>
        current.Nodes
            .Select(node => Describe(former.Nodes.FirstOrDefault(before => before.Ordinal == node.Ordinal), node))
            .Append(former.Identity == current.Identity ? null : $"assigned identity {current.Identity:x16}")
            .Append(current.Allows(RingLevel.Conditions) && !former.Allows(RingLevel.Conditions)
                ? "conditional writes are now enabled"
                : null)
            .Append(Describe(former.Header.Copies, current.Header.Copies))
            .OfType<string>();

    private static string? Describe(RingCopies? former, RingCopies? copies) =>
        copies is null ? null
        : former?.Current != copies.Current ? $"copies per key set to {RingCopies.TextOf(copies.Current)}"
        : former.Wanted != copies.Wanted ? $"copies per key will change to {RingCopies.TextOf(copies.Wanted)}"
        : null;

    /// <returns>Null when nothing worth a line has happened.</returns>
    private static string? Describe(RingNode? former, RingNode node)
    {
        if (node.Status != former?.Status)
            return $"{node.Address} {Step(node)}";
        if (node.IsDead != former.IsDead)
            return $"{node.Address} was declared dead";
        if (node.IsWanted != former.IsWanted)
            return $"{node.Address} will {(node.IsWanted ? "be a member of" : "be taken out of")} the ring";
        return node.HasLostData && node.Incarnation != former.Incarnation
            ? $"{node.Address} has lost its data and is excluded from quorums until refilled"
            : null;
    }

    private static string Step(RingNode node) => node.Status switch
    {
        RingStatus.Joining => "is joining and copying its partitions",
        RingStatus.Arriving => "now serves its partitions and is catching up",
        RingStatus.Up => $"is now a full member, with ordinal {node.Ordinal}",
        RingStatus.Departing => "is leaving and no longer serves its partitions",
        _ => "has left the ring",
    };
}
