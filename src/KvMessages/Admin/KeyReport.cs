namespace KvMessages.Admin;

/// <summary>What each replica holds of a key.</summary>
/// <param name="Partition">0 to 255.</param>
/// <param name="Replicas">In the order of the preference list.</param>
public sealed record KeyReport(string Key, int Partition, IReadOnlyList<ReplicaReport> Replicas);

/// <param name="Node">Its name in the ring.</param>
/// <param name="State"><c>value</c>, <c>tombstone</c>, <c>expired</c>, <c>none</c>; <c>unknown</c> = no answer.
/// </param>
/// <param name="Reason">Why the replica did not answer; null if it did.</param>
/// <param name="Version">In 16 hex digits; null without an entry.</param>
/// <param name="WrittenAt">From the <c>ETag</c>, in milliseconds since the Unix epoch.</param>
/// <param name="ExpiresAt">Likewise; null = never.</param>
/// <param name="Size">The size of the value, in bytes.</param>
/// <param name="IsNewest">Whether no replica that has answered holds anything newer.</param>
public sealed record ReplicaReport(
    string Node, string State, string? Reason, string? Version, long? WrittenAt, long? ExpiresAt, int? Size,
    bool IsNewest)
{
    /// <summary>The <c>ETag</c> of an entry that a ballot has lifted; null = the <c>ETag</c> is the version.</summary>
    public string? Tag { get; init; }

    /// <summary>The node's applied zone; null without zones.</summary>
    public string? Zone { get; init; }
}
