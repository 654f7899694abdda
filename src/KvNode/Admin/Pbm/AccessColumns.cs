using System.Globalization;
using KvMessages.Admin;

namespace KvNode.Admin.Pbm;

/// <summary>What <c>pbm kv status</c> adds once a node of the ring is secured.</summary>
internal static class AccessColumns
{
    private const int HashDigits = 12;

    public static string[] Titles(ClusterReport cluster) => Secured(cluster).Any() ? ["ACCESS", "EXPIRES"] : [];

    public static string[] Cells(ClusterReport cluster, NodeReport? report) => report switch
    {
        { Access: { } access } =>
        [
            string.Concat(access.KeysSha256.Take(HashDigits)),
            DateTimeOffset.FromUnixTimeMilliseconds(access.CertificateExpiresAt)
                .ToString("yyyy-MM-dd'T'HH:mm'Z'", CultureInfo.InvariantCulture),
        ],
        _ when Secured(cluster).Any() => [report is null ? "-" : "open", "-"],
        _ => [],
    };

    public static string Notes(ClusterReport cluster) =>
        string.Concat(Warnings(cluster).Select(warning => "\n" + MoveTables.Warning(warning)));

    private static IEnumerable<string> Warnings(ClusterReport cluster)
    {
        if (Secured(cluster).DistinctBy(report => report.Access!.KeysSha256).Skip(1).Any())
            yield return "access.conf differs between the nodes: copy the current one to all of them";
        foreach (var report in Secured(cluster))
        {
            if (report.Access!.HasRejectedFile)
                yield return $"{report.Address} has rejected a changed certificate or access.conf: see its log";
            if (report.Access.CertificateExpiresAt < report.Time)
                yield return $"the certificate of {report.Address} has expired";
        }
    }

    private static IEnumerable<NodeReport> Secured(ClusterReport cluster) =>
        cluster.Members.Select(member => member.Report).OfType<NodeReport>().Where(report => report.Access is not null);
}
