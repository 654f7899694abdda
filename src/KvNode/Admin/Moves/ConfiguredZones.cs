using KvMessages.Admin;
using KvNode.Membership;

namespace KvNode.Admin.Moves;

/// <summary>What a cluster report says about where the nodes run.</summary>
internal static class ConfiguredZones
{
    /// <summary>The configured zone, or null, of each node that has answered.</summary>
    /// <param name="probed">The reports of nodes that may be outside the ring; null for a silent one.</param>
    public static Dictionary<string, string?> ZonesByNode(
        this ClusterReport cluster, params IEnumerable<NodeReport?> probed) =>
        cluster.Members.Select(member => member.Report).Concat(probed).OfType<NodeReport>()
            .DistinctBy(report => report.Address).ToDictionary(report => report.Address, report => report.Zone);

    /// <summary>The nodes that fail together. One that is silent or names no zone counts in its applied one.</summary>
    public static ILookup<string, string> NodesByZone(this ClusterReport cluster) => cluster.Members
        .Select(member => (member.Address, Zone: member.Report?.Zone ?? member.NextZone ?? member.Zone))
        .Where(node => node.Zone is not null).OrderBy(node => node.Zone, StringComparer.Ordinal)
        .ToLookup(node => node.Zone!, node => node.Address);

    /// <summary>Whether a new ring is about to apply its zones by itself.</summary>
    public static bool IsFoundingZones(this ClusterReport cluster) =>
        cluster.Ring.Identity is null && cluster.Members.All(member => member.Report?.Zone is not null);

    public static ApplyZones ToChange(IReadOnlyDictionary<string, string?> zones) =>
        new(zones.Where(node => node.Value is not null).ToDictionary(node => node.Key, node => node.Value!));
}
