namespace KvNode.MultiNode.Namespaces;

/// <summary>What happens to packets. Node 0 is always hit: it forms the first cluster, and leads all.</summary>
/// <param name="Hits">Whether the packets from one node to another are affected.</param>
/// <param name="Action">The end of an nftables rule.</param>
internal sealed record NetworkFault(string Name, Func<int, int, bool> Hits, string Action = "drop")
{
    public static NetworkFault OneCut { get; } = new("one-cut", (from, to) => from == 0 || to == 0);

    public static IReadOnlyList<NetworkFault> All { get; } =
    [
        OneCut,
        new("one-mute", (from, _) => from == 0),
        new("one-deaf", (_, to) => to == 0),
        new("two-apart", (from, to) => from < 2 != to < 2),
        new("link-cut", (from, to) => from + to == 1),
        new("all-cut", (_, _) => true),
        new("all-one-way", (from, to) => from < to),
        new("one-lossy", OneCut.Hits, "numgen random mod 100 < 30 drop"),
        new("one-reset", OneCut.Hits, "meta l4proto tcp tcp flags & rst == 0 reject with tcp reset"),
    ];

    public bool LeavesMajorityTo(int node, int size) =>
        2 * Enumerable.Range(0, size).Count(other => other == node || !(Hits(node, other) || Hits(other, node))) > size;
}
