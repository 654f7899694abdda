using KvMessages.Admin;

namespace KvNode.Health;

/// <summary>Puts the reasons of a <see cref="RingVerdict"/> into words.</summary>
internal static class HealthReasons
{
    /// <summary>A message names at most this many nodes, and counts the rest.</summary>
    private const int MostNamed = 8;

    /// <summary>Details can be long, and the table of the nodes has them all.</summary>
    private const int MostDetails = 3;

    private const string BringThemBack =
        "If those nodes are running, this one is cut off or was paused: try another node. Otherwise bring them back "
        + "with their data. In Kubernetes, keep their volumes and scale back up, since a ring shrinks only by "
        + "'pbm kv leave' on a running node. Removing those nodes can lose writes, so if their data is lost, first "
        + "read 'When most copies are lost' in docs/operate/troubleshoot.md";

    private const string FixThem = "Fix the faults of those nodes, and stop no other node meanwhile";

    private const string ReturnOrRemove =
        "Tombstones take up space until every member is back or removed. Restart what is down, and remove a machine "
        + "that is lost for good. See 'Tombstones pile up' in docs/operate/troubleshoot.md";

    /// <returns>Null if no node has such a fault.</returns>
    public static HealthReason? Of(FaultKind kind, IEnumerable<MemberHealth> nodes)
    {
        var found = nodes.SelectMany(node => node.Faults.Where(fault => fault.Kind == kind)
            .Select(fault => (Node: node.Address, fault.Detail))).ToList();
        string[] names = [.. found.Select(one => one.Node).Distinct()];
        if (names.Length == 0)
            return null;
        var details = found.Where(one => one.Detail is not null).DistinctBy(one => one.Detail).ToList();
        // Scripts look for the words with which a loss begins.
        var message = kind == FaultKind.DataLoss && details.Count > 0
            ? $"DATA LOSS: {Some(details.Select(one => one.Detail!))}"
            : $"{Listed(names)} {(names.Length == 1 ? kind.OfOne : kind.OfMany)}" + details switch
            {
                [] => "",
                [var only] => $" ({only.Detail})",
                // Such details name other nodes, so several in a row cannot be told apart.
                [var first, ..] when FaultKind.Symptoms.HasFlag(kind.Flag) => $" (at {first.Node}, {first.Detail})",
                _ => $" ({Some(details.Select(one => $"{one.Node}: {one.Detail}"))})",
            };
        return new HealthReason(kind.Code, names, message, kind.Remedy);
    }

    /// <param name="members">All that requests use.</param>
    /// <param name="partitions">How many have no majority.</param>
    public static HealthReason OfOutage(IReadOnlyList<MemberHealth> members, int partitions)
    {
        var lacking = members.Where(member => member.Impact >= FaultImpact.OnlyReads).ToList();
        var areAbsent = lacking.TrueForAll(IsAbsent);
        var (cause, failing) = areAbsent ? ("cannot be reached", "requests")
            : lacking.TrueForAll(member => member.Impact == FaultImpact.OnlyReads) ? ("cannot store", "writes")
            : ("cannot do their job", "requests");
        string[] names = [.. lacking.Select(member => member.Address)];
        if (members.Count == 1)
        {
            return new HealthReason(
                RingVerdict.NoMajority, names, $"the ring's only member has a fault, so its {failing} fail",
                "Fix that fault");
        }

        return new HealthReason(
            RingVerdict.NoMajority, names,
            $"{names.Length} of the ring's {members.Count} members {cause} ({Listed(names)}), so {partitions} of "
            + $"{Key.Partitions} partitions have no majority, and their {failing} fail",
            areAbsent ? BringThemBack : FixThem);
    }

    /// <param name="tombstones">How many wait for repairs with all members, counted once for each copy.</param>
    /// <returns>Null unless some wait and a member is down.</returns>
    public static HealthReason? OfCollection(IEnumerable<MemberHealth> nodes, long tombstones)
    {
        string[] names = [.. nodes.Where(node => node.IsMember && IsAbsent(node)).Select(node => node.Address)];
        if (tombstones == 0 || names.Length == 0)
            return null;
        return new HealthReason(
            RingVerdict.BlocksCollection, names,
            $"the collection of tombstones waits for {Listed(names)}: the other nodes hold {tombstones} that "
            + $"{(tombstones == 1 ? "is past its" : "are past their")} grace period",
            ReturnOrRemove);
    }

    public static string Listed(string[] names) => string.Join(", ", names.Take(MostNamed))
        + (names.Length > MostNamed ? $" and {names.Length - MostNamed} more" : "");

    private static bool IsAbsent(MemberHealth node) => node.Faults.Any(fault => fault.Kind == FaultKind.Unreachable);

    private static string Some(IEnumerable<string> details) => string.Join("; ", details.Take(MostDetails));
}
