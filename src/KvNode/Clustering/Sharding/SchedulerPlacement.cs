namespace KvNode.Clustering.Sharding;

/// <summary>Where schedulers belong: each on the first reachable node of its partition's preference list.</summary>
/// <param name="Reachable">Ring addresses.</param>
internal sealed record SchedulerPlacement(HashRing Ring, IReadOnlySet<string> Reachable)
{
    /// <summary>Null when no node of the list is reachable.</summary>
    public string? NodeOf(int partition)
    {
        foreach (var member in Ring.PreferenceList(partition).AsSpan())
        {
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
