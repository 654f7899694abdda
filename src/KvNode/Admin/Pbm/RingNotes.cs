using KvMessages.Admin;
using KvNode.Health;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm;

/// <summary>What the palette <c>kv</c> says of the whole ring, below a table. Each note begins a line.</summary>
internal static class RingNotes
{
    /// <summary>Leaves out the warnings that repeat the <see cref="Verdict"/>.</summary>
    public static string Of(ClusterReport cluster) => OnCopies(cluster) + string.Concat(
        (cluster.Warnings ?? []).Except(cluster.Health?.Reasons.Select(RingVerdict.TextOf) ?? [])
        .Select(warning => "\n" + MoveTables.Warning(warning)));

    public static string Verdict(ClusterReport cluster)
    {
        var health = RingVerdict.Of(cluster).Report();
        return $"\nThe ring is {health.Status}"
            + string.Concat(health.Reasons.Select(reason => $"\n- {RingVerdict.TextOf(reason)}{Since(reason)}"));

        string Since(HealthReason reason) => reason.Since is { } at ? $"\n  {Display.Since(at, cluster.Time)}" : "";
    }

    private static string OnCopies(ClusterReport cluster)
    {
        if (cluster.Ring is not { Identity: { } identity, Copies: { } copies })
            return "\nThe ring has no identity yet: one is assigned when all its nodes are up";
        var others = cluster.Members.Select(member => member.Report).OfType<NodeReport>()
            .Select(report => (report.Address, Its: RingCopies.TextOf(report.DefaultFrom ?? RingCopies.All)))
            .Where(node => node.Its != copies)
            .Select(node => "\n" + MoveTables.Warning(
                $"{node.Address} has kv.replication.default-from = {node.Its}, but the ring's value applies"));
        return $"\nRing identity {identity}; copies of each key: {copies}{string.Concat(others)}"
            + RestoreNotes.OnCopies(cluster);
    }
}
