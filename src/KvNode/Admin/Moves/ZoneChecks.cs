namespace KvNode.Admin.Moves;

/// <summary>Finds the flaws of a placement's zones: a likely typo, an overloaded node, an indispensable zone.</summary>
internal static class ZoneChecks
{
    public static IEnumerable<string> Warnings(HashRing placement)
    {
        if (!placement.IsZoned)
            return [];
        var balance = OnBalance(placement, Loners(placement));
        var failure = OnFailure(placement);
        return new[] { balance, failure }.OfType<string>().DefaultIfEmpty(OnSpread(placement)).OfType<string>();
    }

    /// <summary>Why applying zones needs force; null if it does not. A loner needs it only once.</summary>
    /// <param name="placement">Once the zones are applied.</param>
    public static string? Objection(RingState before, HashRing placement)
    {
        var loners = Loners(placement);
        var isNew = loners.Any(node => RingZones.WantedOf(before, node.Address) != placement.ZoneOf(node));
        return OnBalance(placement, isNew ? loners : []);
    }

    private static string? OnBalance(HashRing placement, RingMember[] loners)
    {
        var overload = RingShares.Overload(placement, CopiesIn(placement));
        if (overload is not null || loners.Length == 0)
            return overload;
        return "a zone with a single node beside larger zones may be mistyped: "
            + string.Join(", ", loners.Select(node => $"{placement.ZoneOf(node)} ({node})"));
    }

    private static string? OnSpread(HashRing placement) => RingShares.Unevenness(placement) is { } unevenness
        ? $"{unevenness}. Nodes in the smaller zones hold more data; add nodes there"
        : null;

    /// <summary>
    /// The nodes that are suspiciously alone in their zones. In a small ring, a typo overloads nobody, but still puts
    /// two copies into one real zone. Four or five nodes cannot be spread without loners, as in 2+2+1 or 2+1+1+1.
    /// </summary>
    private static RingMember[] Loners(HashRing placement)
    {
        var zones = placement.Members.GroupBy(placement.ZoneOf).Select(zone => zone.ToArray()).ToList();
        var isLopsided = zones.Exists(zone => zone.Length > 2);
        var hasSpareZone = zones.Count > RingCopies.Usual && zones.Count(zone => zone.Length > 1) > 1;
        return isLopsided || hasSpareZone ? [.. zones.Where(zone => zone.Length == 1).Select(zone => zone[0])] : [];
    }

    private static string? OnFailure(HashRing placement)
    {
        var indispensable = (
            from partition in Enumerable.Range(0, Key.Partitions)
            let owners = placement.Owners(partition, CopiesIn(placement)).AsSpan().ToArray()
            from zone in owners.GroupBy(placement.ZoneOf)
            where owners.Length - zone.Count() < Quorum.Majority(owners.Length).Ack
            select zone.Key).Distinct().Order(StringComparer.Ordinal).ToList();
        return indispensable.Count == 0
            ? null
            : $"requests will fail if zone {string.Join(" or ", indispensable)} goes down, since it holds at least "
                + "half of some keys' copies. Three copies in three or more zones survive the loss of any zone";
    }

    /// <summary>A ring has its number of copies before it has zones.</summary>
    private static int CopiesIn(HashRing placement) => placement.Copies!.Value;
}
