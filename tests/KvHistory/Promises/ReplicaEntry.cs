namespace KvHistory.Promises;

/// <summary>What a replica holds of a key.</summary>
/// <param name="Value">Null: it is a tombstone, of a deletion or of a value that has expired.</param>
/// <param name="ExpiresAt">Milliseconds since the Unix epoch from which on the value is gone; null = never.</param>
public sealed record ReplicaEntry(ulong Version, string? Value, long? ExpiresAt = null)
{
    /// <summary>The version that clients see. It is below <see cref="Version"/> if a ballot has lifted it.</summary>
    public ulong Tag => LiftedFrom ?? Version;

    /// <summary>The version under which a lifted entry was first sent; null = it is not lifted.</summary>
    public ulong? LiftedFrom { get; init; }

    /// <summary>Whether it carries a transaction's intent.</summary>
    public bool HasIntent { get; init; }

    /// <summary>What it is worth then: a value that has expired is the same as its tombstone.</summary>
    /// <param name="now">Milliseconds since the Unix epoch.</param>
    public ReplicaEntry AsOf(long now) => ExpiresAt <= now ? this with { Value = null, ExpiresAt = null } : this;

    public override string ToString() => string.Create(
        CultureInfo.InvariantCulture,
        $"{Value ?? "tombstone"} version {Version:x16}{(LiftedFrom is { } tag ? $" tag {tag:x16}" : "")}"
        + $"{(ExpiresAt is { } at ? $" expires {at}" : "")}{(HasIntent ? " intent" : "")}");
}
