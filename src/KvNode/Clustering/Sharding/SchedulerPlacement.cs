namespace KvNode.Clustering.Sharding;

/// <summary>Where schedulers belong: each on the first reachable node of its partition's preference list.</summary>
/// <param name="Reachable">Ring addresses.</param>
internal sealed record SchedulerPlacement(HashRing Ring, IReadOnlySet<string> Reachable)
{
    /// <summary>Null when no node of the list is reachable.</summary>
    public string? NodeOf(int partition)
    {
        for (var position = 0; position < Ring.Members.Length; position++)
        {
            // Asks for no more of the list than it needs, since the list is computed on demand.
            var member = Ring.Owners(partition, position + 1)[position];
            if (Reachable.Contains(member.Address))
                return member.Address;
        }

        return null;
    }

    public IEnumerable<int> PartitionsOf(string node) =>
        Enumerable.Range(0, Key.Partitions).Where(partition => NodeOf(partition) == node);

    /// <summary>Whether a scheduler that runs on this node has a better one to move to.</summary>
    public bool IsMisplaced(int partition, string node) => NodeOf(partition) is { } best && best != node;
}
