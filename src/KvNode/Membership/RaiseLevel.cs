namespace KvNode.Membership;

/// <summary>
/// Asks the <see cref="RingGossiper"/> to raise the ring to a level. The answer is <see cref="LevelReached"/> once this
/// node's ring allows it, or <see cref="LevelRefused"/>.
/// </summary>
internal sealed record RaiseLevel(RingLevel Level);

internal sealed record LevelReached;

/// <param name="Reason">For a client: which node is in the way, and what to do.</param>
internal sealed record LevelRefused(LevelRefusal Refusal, string Reason);

internal enum LevelRefusal
{
    /// <summary>Some node has not been heard from, or has not agreed on the ring yet. A retry may succeed.</summary>
    Unsettled,

    /// <summary>A node runs a release without the level.</summary>
    Release,

    /// <summary>A node's storage cannot keep what the level needs.</summary>
    Storage,
}
