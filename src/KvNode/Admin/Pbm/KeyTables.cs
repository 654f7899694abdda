using System.Globalization;
using KvMessages.Admin;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm;

/// <summary>What the palette <c>kv</c> shows of a <see cref="KeyReport"/>.</summary>
internal static class KeyTables
{
    private const string None = "-";

    public static string Owners(KeyReport key)
    {
        var zoneColumns = key.Replicas.Any(replica => replica.Zone is not null) ? 1 : 0;
        return TextTable.Of(
            ["REPLICA", "NODE", .. Enumerable.Repeat("ZONE", zoneColumns), "ANSWERS"],
            key.Replicas.Select((replica, index) => (string[])
            [
                (index + 1).ToString(CultureInfo.InvariantCulture), replica.Node,
                .. Enumerable.Repeat(replica.Zone ?? None, zoneColumns),
                replica.Reason is null ? "yes" : $"no: {replica.Reason}",
            ])) + $"\nPartition {key.Partition} of 0 to {Key.Partitions - 1}";
    }

    /// <summary>What each replica holds.</summary>
    public static string Replicas(KeyReport key) => Table(key.Replicas);

    /// <summary>One row for the newest entry; if no replica answered, a row with the reason for each.</summary>
    public static string Newest(KeyReport key) =>
        key.Replicas.FirstOrDefault(replica => replica.IsNewest) is { } newest ? Table([newest]) : Replicas(key);

    /// <summary>The column of tags appears only if some entry's <c>ETag</c> is not its version.</summary>
    private static string Table(IReadOnlyList<ReplicaReport> replicas)
    {
        var tagColumns = replicas.Any(replica => replica.Tag is not null) ? 1 : 0;
        return TextTable.Of(
            [
                "NODE", "HOLDS", "NEWEST", "VERSION", .. Enumerable.Repeat("ETAG", tagColumns), "WRITTEN", "EXPIRES",
                "SIZE", "REASON",
            ],
            replicas.Select(replica => (string[])
            [
                replica.Node, replica.State, replica.IsNewest ? "yes" : "no", replica.Version ?? None,
                .. Enumerable.Repeat(replica.Tag ?? replica.Version ?? None, tagColumns),
                Display.Moment(replica.WrittenAt), Display.Moment(replica.ExpiresAt),
                replica.Size is { } size ? Display.Bytes(size) : None, replica.Reason ?? "",
            ]));
    }
}
