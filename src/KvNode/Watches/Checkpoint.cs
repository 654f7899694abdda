namespace KvNode.Watches;

/// <summary>A moment at which a client's copy is complete.</summary>
/// <param name="Cursors">By the members' ordinals.</param>
/// <param name="At">Ring time, in milliseconds; null = unknown, or too long ago.</param>
/// <param name="LongestTtl">Of the expiring values in the copy, in seconds; at its maximum if unknown.</param>
internal sealed record Checkpoint(Dictionary<int, ChangeCursor> Cursors, long? At, int LongestTtl = 0);
