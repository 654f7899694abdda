namespace KvNode.Ring;

/// <summary>Describes the changes between two ring states, for the log.</summary>
internal static class RingDifference
{
    public static IEnumerable<string> Between(RingState former, RingState current) =>
        current.Nodes
            .Select(node => Describe(former.Nodes.FirstOrDefault(before => before.Ordinal == node.Ordinal), node))
            .OfType<string>();

    /// <returns>Null when nothing worth a line has happened.</returns>
    private static string? Describe(RingNode? former, RingNode node)
    {
        if (node.Status == RingStatus.Removed)
            return former?.Status == RingStatus.Removed ? null : $"{node.Address} has left the ring";
        if (former is null)
            return $"{node.Address} is in the ring from now on, as number {node.Ordinal}";
        return node.HasLostData && node.Incarnation != former.Incarnation
            ? $"{node.Address} has begun with a new data folder: what it held before is on its other replicas alone"
            : null;
    }
}
