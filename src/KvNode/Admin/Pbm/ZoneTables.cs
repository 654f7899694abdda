using KvMessages.Admin;
using KvNode.Admin.Moves;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm;

/// <summary>What the palette <c>kv</c> shows of zones.</summary>
internal static class ZoneTables
{
    private const string None = "-";

    public static string Overview(ZoneOverview overview) => string.Join('\n', (string[])
    [
        TextTable.Of(
            ["NODE", "CONFIGURED", "APPLIED", "PARTITIONS", "SHARE"],
            overview.Nodes.Select(node => (string[])
            [
                node.Node, node.IsReachable ? node.Configured ?? None : "(no answer)", Applied(node.Applied, node.Next),
                $"{node.Partitions}", Display.Share(node.Partitions, Key.Partitions),
            ])),
        "",
        overview.Zones.Count == 0
            ? "No node has a zone. To use zones, restart each node with --zone, then run 'pbm kv zones --apply'"
            : TextTable.Of(
                ["ZONE", "NODES", "MAY FAIL"],
                overview.Zones.Select(zone => (string[])
                    [zone.Zone, $"{zone.Nodes.Count}", zone.MayFail ? "yes" : $"no: {zone.Reason}"])),
        .. overview.Warnings.Select(MoveTables.Warning),
    ]);

    /// <summary>The column that a table of members gains once zones are applied.</summary>
    public static string[] Titles(ClusterReport cluster) => HasZones(cluster) ? ["ZONE"] : [];

    public static string[] Cells(ClusterReport cluster, MemberReport member) =>
        HasZones(cluster) ? [Applied(member.Zone, member.NextZone)] : [];

    private static bool HasZones(ClusterReport cluster) =>
        cluster.Members.Any(member => (member.Zone ?? member.NextZone) is not null);

    private static string Applied(string? zone, string? next) =>
        next is null ? zone ?? None : $"{zone ?? "none"} -> {next}";
}
