namespace KvNode.Ring;

/// <summary>The part of a <see cref="RingState"/> that belongs to the whole ring, not to one node.</summary>
/// <param name="Identity">Random; tells the ring from others on the same addresses. 0 at the initial level.</param>
/// <param name="Copies">Null at the initial level, where each node follows its own configuration.</param>
internal sealed record RingHeader(RingLevel Level, ulong Identity, RingCopies? Copies)
{
    /// <summary>The highest level that this release understands.</summary>
    public const RingLevel Supported = RingLevel.Vetoes;

    public static readonly RingHeader Initial = new(RingLevel.Initial, 0, null);

    /// <summary>Commutative, associative and idempotent.</summary>
    public RingHeader Merge(RingHeader other) => new(
        Level > other.Level ? Level : other.Level,
        Math.Max(Identity, other.Identity),
        Copies is null || other.Copies is null ? Copies ?? other.Copies : Copies.Merge(other.Copies));
}
