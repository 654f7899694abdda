namespace KvNode.Clock;

/// <summary>
/// The latest ring time that the peers' parcels have told. If both clocks of a paused VM stood still, nothing else
/// shows the pause before the next probes. Safe to use from all threads.
/// </summary>
internal sealed class HeardTime
{
    private Heard? _latest;

    /// <summary>That time minus the monotonic clock, in milliseconds; null = no parcel has told it lately.</summary>
    public long? Offset => Volatile.Read(ref _latest)?.Offset;

    /// <summary>A parcel that was delayed tells an earlier time, which is ignored.</summary>
    /// <param name="time">In Unix milliseconds.</param>
    /// <param name="steady">What the monotonic clock shows.</param>
    public void Hear(long time, long steady)
    {
        // Rounded down, so that right clocks never give a later time than the local one.
        var offset = time - (steady + 1);
        while (Volatile.Read(ref _latest) is var known && (known is null || known.Offset < offset))
            Interlocked.CompareExchange(ref _latest, new Heard(offset, steady), known);
    }

    /// <summary>Forgets a time that the poll's readings supersede, so that it falls again with the clocks.</summary>
    public void Apply(ClockPoll poll)
    {
        if (Volatile.Read(ref _latest) is { } known && poll.WasReadAfter(known.At))
            Interlocked.CompareExchange(ref _latest, null, known);
    }

    private sealed record Heard(long Offset, long At);
}
