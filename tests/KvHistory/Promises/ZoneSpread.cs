namespace KvHistory.Promises;

/// <summary>The zones' numbers of copies of a value differ by at most one, unless a zone has no more nodes.</summary>
public static class ZoneSpread
{
    /// <summary>One for each key that is spread worse; none when all is well.</summary>
    /// <param name="snapshots">One of each node, taken when the replicas were equal.</param>
    /// <param name="zones">The members of each zone.</param>
    public static IReadOnlyList<string> Objections(
        IEnumerable<ReplicaSnapshot> snapshots, IReadOnlyList<IReadOnlyList<int>> zones) =>
    [
        .. snapshots
            .SelectMany(snapshot => snapshot.Entries.Where(entry => entry.Value.Value is not null)
                .Select(entry => (entry.Key, snapshot.Node)))
            .GroupBy(copy => copy.Key, copy => copy.Node).Where(holders => IsUneven([.. holders], zones))
            .Select(holders => $"{holders.Key}: the copies on {Names(holders)} are not spread over the zones "
                + string.Join(" | ", zones.Select(Names))),
    ];

    private static bool IsUneven(HashSet<int> holders, IReadOnlyList<IReadOnlyList<int>> zones) => zones.Any(
        zone => !zone.All(holders.Contains)
            && zones.Any(other => other.Count(holders.Contains) > zone.Count(holders.Contains) + 1));

    private static string Names(IEnumerable<int> nodes) => string.Join(" ", nodes.Select(node => $"n{node}"));
}
