namespace KvNode.Clock;

/// <summary>
/// Bounds on how far a peer's clock is ahead of this node's monotonic clock, in milliseconds. The peer read its clock
/// between a request and its answer, so the uncertainty is one round trip.
/// </summary>
internal readonly record struct ClockReading(long Lowest, long Highest)
{
    /// <param name="shown">The time that the peer reported.</param>
    /// <param name="asked">When the request was sent, by the monotonic clock.</param>
    /// <param name="answered">When the answer came.</param>
    public static ClockReading Of(long shown, long asked, long answered) => new(shown - answered, shown + 1 - asked);

    /// <summary>Intersects two readings. If they do not overlap, the clock was set, and the newer one wins.</summary>
    public ClockReading With(ClockReading newer)
    {
        var both = new ClockReading(Math.Max(Lowest, newer.Lowest), Math.Min(Highest, newer.Highest));
        return both.Lowest <= both.Highest ? both : newer;
    }

    /// <summary>The least amount by which the local clock is ahead of the peer's; negative = behind.</summary>
    public long LeastDifference(long own) => own > Highest ? own - Highest : Math.Min(0, own - Lowest);
}
