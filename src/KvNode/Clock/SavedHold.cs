namespace KvNode.Clock;

/// <summary>A <see cref="JumpHold"/> in terms of the wall clock, since the monotonic clock ends with its run.</summary>
/// <param name="Jump">How far the wall clock is ahead of the held time, in milliseconds.</param>
/// <param name="EndsAt">What the wall clock will show at the hold's end, in milliseconds since the Unix epoch.</param>
internal sealed record SavedHold(long Jump, long EndsAt);
