namespace KvNode.Storage.Scrub;

/// <summary>
/// A key range in which a lookup may miss existing rows. Rows that are found are correct, since each has a checksum.
/// </summary>
/// <param name="From">Included; null = from the first key on.</param>
/// <param name="To">Included; null = to the last key.</param>
internal sealed record DamagedRange(Key? From, Key? To)
{
    /// <summary>The same keys in ranges that do not overlap, in key order.</summary>
    public static List<DamagedRange> Union(IEnumerable<DamagedRange> ranges)
    {
        var union = new List<DamagedRange>();
        foreach (var range in ranges.OrderBy(range => range.From))
        {
            if (union is not [.., var last] || (range.From is not null && !last.Covers(range.From)))
                union.Add(range);
            else if (range.To is null || !last.Covers(range.To))
                union[^1] = last with { To = range.To };
        }

        return union;
    }

    public bool Covers(Key key) =>
        (From is null || From.CompareTo(key) <= 0) && (To is null || To.CompareTo(key) >= 0);

    /// <param name="from">Included.</param>
    /// <param name="to">Excluded; null = to the end.</param>
    public bool Meets(Key from, Key? to) =>
        (To is null || To.CompareTo(from) >= 0) && (From is null || to is null || From.CompareTo(to) < 0);

    public override string ToString() => (From, To) switch
    {
        (null, null) => "anywhere",
        (null, _) => $"up to '{To}'",
        (_, null) => $"from '{From}' on",
        _ => $"between '{From}' and '{To}'",
    };
}
