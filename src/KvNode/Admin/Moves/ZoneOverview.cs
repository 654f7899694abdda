using KvMessages.Admin;
using KvNode.Repair.Exchange;

namespace KvNode.Admin.Moves;

/// <summary>The answer of <c>pbm kv zones</c>.</summary>
internal sealed record ZoneOverview(
    IReadOnlyList<ZoneOverview.NodeRow> Nodes, IReadOnlyList<ZoneOverview.ZoneRow> Zones,
    IReadOnlyList<string> Warnings)
{
    /// <param name="roots">The tree roots of all partitions.</param>
    public static ZoneOverview Of(ClusterReport cluster, TreeRoots roots)
    {
        var nodes = cluster.Members.Select((member, index) => new NodeRow(
            member.Address, member.IsReachable, member.Report?.Zone, member.Zone, member.NextZone,
            cluster.Ring.Owners.Count(owners => owners.Contains(index))));
        var zones = cluster.NodesByZone()
            .Select(zone => new ZoneRow(zone.Key, [.. zone], StopRules.Judge(roots, [.. zone], cluster).Refusal));
        return new ZoneOverview(
            [.. nodes.OrderBy(node => node.Applied ?? node.Configured, StringComparer.Ordinal)], [.. zones],
            cluster.Warnings ?? []);
    }

    /// <param name="Next">As <see cref="MemberReport.NextZone"/>.</param>
    internal sealed record NodeRow(
        string Node, bool IsReachable, string? Configured, string? Applied, string? Next, int Partitions);

    /// <param name="Reason">Why the ring cannot do without these nodes now; null = it can.</param>
    internal sealed record ZoneRow(string Zone, IReadOnlyList<string> Nodes, string? Reason)
    {
        public bool MayFail => Reason is null;
    }
}
