namespace KvSimulation.Transactions;

/// <summary>What the disks hold at one moment, with intents and hidden keys. It reads each disk once at most.</summary>
/// <param name="ownersOf">The nodes that a key belongs to, by its <see cref="KeyNames">name</see>.</param>
internal sealed class DurableRows(Cluster cluster, Func<string, IReadOnlyList<int>> ownersOf)
{
    private readonly Dictionary<int, Dictionary<Key, Entry>> _disks = [];

    public static IEnumerable<(int Node, Entry Entry)> All(Cluster cluster) => cluster.InUse.SelectMany(
        machine => cluster.CommittedOn(machine).Select(entry => (machine.Number, entry)));

    /// <summary>Whether a majority of its key's owners holds exactly this entry.</summary>
    public bool IsFirm(Entry entry) => CopiesOf(entry.Key) is var copies
        && 2 * copies.Count(copy => entry.Equals(copy)) > copies.Count;

    /// <summary>Whether the newest entry of some majority is still the intent that stands for this write.</summary>
    public bool IsUnsettled(Entry written) => CopiesOf(written.Key) is var copies && copies.OfType<Entry>().Any(
        locked => StandsFor(locked, written)
            && 2 * copies.Count(other => other?.Supersedes(locked) != true) > copies.Count);

    /// <summary>
    /// A write's tag is the ballot of its intent. Any later intent is on a tag at least as high; so is its own, if the
    /// key had no row.
    /// </summary>
    private static bool StandsFor(Entry locked, Entry written) =>
        locked.Intent is not null && locked.Version >= written.Tag && (locked.Tag < written.Tag
            || (locked.Tag == written.Tag && locked.WithoutIntent().IsTombstone && written.IsLiveAt(long.MaxValue)));

    private List<Entry?> CopiesOf(Key key) =>
        [.. ownersOf(KeyNames.Of(key)).Select(node => RowsOf(node).GetValueOrDefault(key))];

    private Dictionary<Key, Entry> RowsOf(int node)
    {
        if (!_disks.TryGetValue(node, out var rows))
            _disks[node] = rows = cluster.CommittedOn(cluster.Machines[node]).ToDictionary(row => row.Key);
        return rows;
    }
}
