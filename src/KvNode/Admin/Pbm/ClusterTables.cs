using System.Globalization;
using KvMessages.Admin;
using KvPlatform.Text;

namespace KvNode.Admin.Pbm;

/// <summary>What the palette <c>kv</c> shows of a <see cref="ClusterReport"/>.</summary>
internal static class ClusterTables
{
    private const string Unknown = "-";

    /// <summary>One row per node, with the reason if it did not answer.</summary>
    public static string Status(ClusterReport cluster) => TextTable.Of(
        [
            "NODE", "STATE", "REACHABLE", "PARTITIONS", "ENTRIES", "SIZE", "HINTS", "CLOCK", "RING", "PLACE",
            .. ZoneTables.Titles(cluster), "REPAIRED", "TRANSFER", .. AccessColumns.Titles(cluster), "FREE", "REASON",
        ],
        cluster.Members.Select((member, index) => (string[])
        [
            member.Address, member.Report?.State ?? Unknown, member.IsReachable ? "yes" : "no",
            Text(PartitionsOf(cluster, index)), Text(member.Report?.Storage.Entries),
            SizeOf(member.Report?.Storage),
            Text(member.Report?.Hints.Pending.Sum(pending => (long)pending.Count)),
            member.ClockSkewMs is { } skew
                ? skew.ToString("+0.0 ms;-0.0 ms;0 ms", CultureInfo.InvariantCulture)
                : Unknown,
            member.Report?.RingVersion ?? Unknown, member.Place ?? Unknown, .. ZoneTables.Cells(cluster, member),
            RepairAge(member.Report), MoveTables.Brief(member.Report?.Transfer),
            .. AccessColumns.Cells(cluster, member.Report),
            member.Report?.Storage.FreeBytes is { } free ? Display.Bytes(free) : Unknown,
            member.Reason ?? member.Report?.Reason ?? member.Report?.Storage.Faults?.FirstOrDefault()?.Detail ?? "",
        ])) + RepairTotals(cluster) + RingNotes.Of(cluster) + AccessColumns.Notes(cluster) + RingNotes.Verdict(cluster);

    /// <summary>How many partitions each node is the first replica of, and how many it holds.</summary>
    public static string Ring(ClusterReport cluster)
    {
        var owners = cluster.Ring.Owners;
        var nodes = TextTable.Of(
            ["NODE", "FIRST OF", "HOLDS", "SHARE", .. ZoneTables.Titles(cluster)],
            cluster.Members.Select((member, index) => (string[])
            [
                member.Address, Text(owners.Count(list => list[0] == index)), Text(PartitionsOf(cluster, index)),
                Display.Share(PartitionsOf(cluster, index), owners.Count), .. ZoneTables.Cells(cluster, member),
            ]));
        return $"{nodes}\nRing {cluster.Ring.Id}, version {cluster.Ring.Version}: {owners.Count} partitions, "
            + $"{owners[0].Count} replicas each";
    }

    /// <summary>Each node's hint totals and pending hints.</summary>
    public static string Hints(ClusterReport cluster) => TextTable.Of(
        ["NODE", "STORED", "DELIVERED", "DROPPED", "KEEPS", "SIZE", "OLDEST", "FOR"],
        cluster.Members.SelectMany(member => member.Report is { } report
            ? HintsOf(report)
            : [[member.Address, Unknown, Unknown, Unknown, Unknown, Unknown, Unknown, member.Reason ?? ""]]));

    /// <summary>How the nodes see each other.</summary>
    /// <param name="peer">Shows only the rows about this peer; null = all.</param>
    /// <exception cref="CommandFailedException">The peer is not in the ring.</exception>
    public static string Health(ClusterReport cluster, string? peer)
    {
        peer = peer is null ? null : NodeAddress.Canonical(peer);
        var names = cluster.Members.Select(member => member.Address).ToList();
        if (peer is not null && !names.Contains(peer))
            throw new CommandFailedException($"{peer} is not in the ring. Its nodes are: {string.Join(", ", names)}");
        return TextTable.Of(
            ["NODE", "SEES", "STATE", "SILENT", "READ P50", "READ P95", "OPEN", "REASON"],
            cluster.Members.SelectMany(member => member.Report is { } report
                ? report.Peers.Where(seen => peer is null || seen.Address == peer)
                    .Select(seen => RowOf(member.Address, seen))
                : [[member.Address, Unknown, Unknown, Unknown, Unknown, Unknown, Unknown, member.Reason ?? ""]]))
            + RingNotes.Verdict(cluster);
    }

    private static string[] RowOf(string node, PeerReport seen) =>
    [
        node, seen.Address, seen.State, Milliseconds(seen.SilentMs), Milliseconds(seen.ReadP50Ms),
        Milliseconds(seen.ReadP95Ms), Text(seen.OpenQuestions), seen.Reason ?? "",
    ];

    private static IEnumerable<string[]> HintsOf(NodeReport report)
    {
        var hints = report.Hints;
        string[] totals = [report.Address, Text(hints.Stored), Text(hints.Delivered), Text(hints.Dropped)];
        if (hints.Pending.Count == 0)
            return [[.. totals, "0", "", "", ""]];
        return hints.Pending.Select((pending, i) => (string[])
        [
            .. i == 0 ? totals : [report.Address, "", "", ""], Text(pending.Count), Display.Bytes(pending.Bytes),
            pending.OldestAt is { } at ? Display.Duration(TimeSpan.FromMilliseconds(report.Time - at)) : Unknown,
            pending.Peer,
        ]);
    }

    private static string RepairAge(NodeReport? report) => report?.AntiEntropy switch
    {
        null => Unknown,
        { RepairedAt: { } at } => $"{Milliseconds(Math.Max(0, report.Time - at))} ago",
        _ => "not yet",
    };

    /// <summary>A further line; empty while there is nothing to count.</summary>
    private static string RepairTotals(ClusterReport cluster)
    {
        var all = cluster.Members.Select(member => member.Report?.AntiEntropy).OfType<AntiEntropyReport>().ToList();
        var copied = all.Sum(one => one.CopiedEntries);
        var purged = all.Sum(one => one.PurgedRows);
        return copied + purged == 0
            ? ""
            : $"\nRepairs and moves since these nodes started: {copied} entries copied "
                + $"({Display.Bytes(all.Sum(one => one.CopiedBytes))}), {purged} rows purged";
    }

    private static string SizeOf(StorageReport? storage) =>
        storage is null ? Unknown : Display.Bytes(storage.TableBytes + storage.MemtableBytes);

    private static int PartitionsOf(ClusterReport cluster, int index) =>
        cluster.Ring.Owners.Count(list => list.Contains(index));

    private static string Milliseconds(double time) => Display.Duration(TimeSpan.FromMilliseconds(time));

    private static string Text(long? number) => number?.ToString(CultureInfo.InvariantCulture) ?? Unknown;
}
