namespace KvNode.Ring;

/// <summary>A zone, or none, that several nodes may change at once.</summary>
/// <param name="Count">Rises with each change.</param>
internal readonly record struct CountedZone(int Count, string? Name)
{
    public CountedZone ChangedTo(string? name) => name == Name ? this : new(Count + 1, name);

    /// <summary>The later change wins. Of two made at once, the greater name does, and any name beats none.</summary>
    public CountedZone Merge(CountedZone other) =>
        (Count == other.Count ? string.CompareOrdinal(Name, other.Name) >= 0 : Count > other.Count) ? this : other;
}
