namespace KvHistory;

/// <summary>What a key's value must be for a write to apply. Deleted and expired values are absent.</summary>
public sealed record Precondition
{
    private Precondition(bool needsValue, ulong? tag) => (NeedsValue, Tag) = (needsValue, tag);

    /// <summary><c>If-None-Match: *</c></summary>
    public static Precondition Absent { get; } = new(needsValue: false, tag: null);

    /// <summary><c>If-Match: *</c></summary>
    public static Precondition Present { get; } = new(needsValue: true, tag: null);

    public bool NeedsValue { get; }

    /// <summary>The tag that the value must have; null = any.</summary>
    public ulong? Tag { get; }

    /// <summary><c>If-Match</c> with one tag.</summary>
    public static Precondition Match(ulong tag) => new(needsValue: true, tag);

    /// <param name="tag">The tag of the key's value; null = it has none.</param>
    public bool Holds(ulong? tag) => tag is null ? !NeedsValue : NeedsValue && (Tag is null || Tag == tag);

    /// <summary>One word.</summary>
    public override string ToString() =>
        Tag?.ToString("x16", CultureInfo.InvariantCulture) ?? (NeedsValue ? "present" : "absent");
}
