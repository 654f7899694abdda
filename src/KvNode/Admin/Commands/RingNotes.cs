using KvMessages.Admin;
using KvNode.Ring;

namespace KvNode.Admin.Commands;

/// <summary>What <c>pbm kv status</c> says of the whole ring, below its table.</summary>
internal static class RingNotes
{
    public static string Of(ClusterReport cluster) => OnCopies(cluster)
        + string.Concat((cluster.Warnings ?? []).Select(warning => "\n" + MoveTables.Warning(warning)));

    private static string OnCopies(ClusterReport cluster)
    {
        if (cluster.Ring is not { Identity: { } identity, Copies: { } copies })
            return "\nThe ring has no identity yet: one is assigned when all its nodes are up and run this release";
        var others = cluster.Members.Select(member => member.Report).OfType<NodeReport>()
            .Select(report => (report.Address, Its: RingCopies.TextOf(report.DefaultFrom ?? RingCopies.All)))
            .Where(node => node.Its != copies)
            .Select(node => "\n" + MoveTables.Warning(
                $"{node.Address} has kv.replication.default-from = {node.Its}, but the ring's value applies"));
        return $"\nRing identity {identity}; copies of each key: {copies}{string.Concat(others)}"
            + RestoreNotes.OnCopies(cluster);
    }
}
