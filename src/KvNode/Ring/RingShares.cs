namespace KvNode.Ring;

/// <summary>How a placement loads its members.</summary>
internal static class RingShares
{
    /// <summary>The partitions that the node owns, ascending.</summary>
    public static IEnumerable<int> OwnedBy(RingMember node, HashRing placement, int copies) =>
        Enumerable.Range(0, Key.Partitions).Where(partition => placement.Owners(partition, copies).Contains(node));

    /// <summary>The number of partitions that each member owns.</summary>
    public static Dictionary<RingMember, int> Of(HashRing placement, int copies)
    {
        var shares = placement.Members.ToDictionary(member => member, _ => 0);
        for (var partition = 0; partition < Key.Partitions; partition++)
        {
            foreach (var owner in placement.Owners(partition, copies).AsSpan())
                shares[owner]++;
        }

        return shares;
    }

    /// <summary>Zones get equal shares whatever their size, so a mistyped one overloads its only node.</summary>
    /// <param name="copies">A copy on every node would hide that, and is judged as the usual number.</param>
    /// <returns>Null unless zones give some member more than twice the mean.</returns>
    public static string? Overload(HashRing placement, int copies)
    {
        if (!placement.IsZoned)
            return null;
        var judged = copies == RingCopies.All ? RingCopies.Usual : copies;
        var shares = Of(placement, judged);
        var fullest = placement.Members.MaxBy(member => shares[member])!;
        var mean = shares.Values.Average();
        return shares[fullest] > 2 * mean
            ? $"with these zones and {judged} copies, {fullest} (zone {placement.ZoneOf(fullest)}) holds "
                + $"{shares[fullest]} of {Key.Partitions} partitions, more than twice the mean of {mean:F0}"
            : null;
    }

    /// <summary>With fewer zones than the usual number of copies, the missing ones count as empty.</summary>
    /// <returns>Null unless one zone has at least two members more than another.</returns>
    public static string? Unevenness(HashRing placement)
    {
        if (!placement.IsZoned)
            return null;
        var zones = placement.Members.CountBy(member => placement.ZoneOf(member)!)
            .OrderBy(zone => zone.Key, StringComparer.Ordinal).ToList();
        var fewest = zones.Count < RingCopies.Usual ? 0 : zones.Min(zone => zone.Value);
        return zones.Exists(zone => zone.Value > fewest + 1)
            ? "the nodes are not spread evenly over three or more zones: "
                + string.Join(", ", zones.Select(zone => $"{zone.Value} in {zone.Key}"))
            : null;
    }
}
