using KvMessages;
using KvMessages.Admin;

namespace KvNode.Health;

/// <summary>Puts the reasons of a <see cref="RingVerdict"/> into words.</summary>
internal static class HealthReasons
{
    /// <summary>A message names at most so many nodes, and counts the rest.</summary>
    private const int MostNamed = 8;

    private const string BringThemBack =
        "If those nodes are running, this one is cut off or was paused: try another node. Otherwise bring them back "
        + "with their data; in Kubernetes, keep their claims, and raise replicas if it was lowered. A ring shrinks "
        + "only by 'pbm kv leave' on a running node. Only if their data is gone for good, read 'When most copies are "
        + "lost' in docs/operate/troubleshoot.md first: giving them up can lose writes";

    private const string MendThem = "Mend the faults of those nodes, and stop no other node meanwhile";

    /// <returns>Null if no node has such a fault.</returns>
    public static HealthReason? Of(FaultKind kind, IEnumerable<MemberHealth> nodes)
    {
        var found = nodes.Select(node => (node.Address, Fault: node.Faults.FirstOrDefault(one => one.Kind == kind)))
            .Where(node => node.Fault is not null).ToList();
        if (found is not [var (first, fault), ..])
            return null;
        string[] names = [.. found.Select(node => node.Address)];
        var detail = fault!.Detail is null ? ""
            : found.TrueForAll(node => node.Fault == fault) ? $" ({fault.Detail})"
            : $" ({first}: {fault.Detail})";
        // Scripts look for the words with which a loss begins.
        var message = kind == FaultKind.DataLoss && fault.Detail is not null
            ? $"DATA LOSS: {string.Join("; ", found.Select(node => node.Fault!.Detail).Distinct().Take(MostNamed))}"
            : $"{Listed(names)} {(names.Length == 1 ? kind.OfOne : kind.OfMany)}{detail}";
        return new HealthReason(kind.Code, names, message, kind.Remedy);
    }

    /// <param name="members">All that requests use.</param>
    /// <param name="partitions">How many have no majority.</param>
    public static HealthReason OfOutage(IReadOnlyList<MemberHealth> members, int partitions)
    {
        var lacking = members.Where(member => member.Impact >= FaultImpact.OnlyReads).ToList();
        var areAbsent = lacking.TrueForAll(member => member.Faults.Any(one => one.Kind == FaultKind.Unreachable));
        var (cause, failing) = areAbsent ? ("cannot be reached", "requests")
            : lacking.TrueForAll(member => member.Impact == FaultImpact.OnlyReads) ? ("cannot store", "writes")
            : ("cannot do their job", "requests");
        string[] names = [.. lacking.Select(member => member.Address)];
        return new HealthReason(
            RingVerdict.NoMajority, names,
            $"{names.Length} of the ring's {members.Count} members {cause} ({Listed(names)}), so {partitions} of "
            + $"{Key.Partitions} partitions have no majority, and their {failing} fail",
            areAbsent ? BringThemBack : MendThem);
    }

    private static string Listed(string[] names) => string.Join(", ", names.Take(MostNamed))
        + (names.Length > MostNamed ? $" and {names.Length - MostNamed} more" : "");
}
