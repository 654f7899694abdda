namespace KvNode.Hints;

/// <summary>An entry that a replica has missed.</summary>
/// <param name="CreatedAt">When the replica missed the entry, in milliseconds since the Unix epoch.</param>
/// <param name="From">How many replicas the write was meant for; needed to check whether the peer is still one of them
/// after a ring change. 0 = the key's owners, however many the ring has at delivery.</param>
public sealed record Hint(Entry Entry, long CreatedAt, int From)
{
    internal const int Owners = 0;
}
