namespace KvNode.Hints;

/// <summary>What is kept for one peer and not delivered yet.</summary>
/// <param name="Bytes">The size on disk.</param>
/// <param name="OldestAt">No hint is older than this, in milliseconds since the Unix epoch; null if empty.</param>
public sealed record HintBacklog(int Count, long Bytes, long? OldestAt)
{
    public static readonly HintBacklog None = new(0, 0, null);
}
