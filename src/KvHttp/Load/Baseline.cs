namespace KvHttp.Load;

/// <summary>
/// The time that one trip to the replicas takes without load. An overloaded node never sees that, so now and then it
/// measures it with a window that has run empty, as BBR does (Cardwell et al., 2016).
/// </summary>
/// <remarks>
/// A node that was idle, and gets requests while the others are overloaded, may mistake their queues for its baseline.
/// The queues can then be too long for up to 40 s. Conversely, a disk that turns slow looks like a queue until the next
/// measurement, which then undoes the shrinking.
/// </remarks>
internal sealed class Baseline(TimeSpan overloadWait)
{
    private double? _seconds;
    private Measurement? _measurement;

    /// <summary>Zero before the first sample.</summary>
    public double Seconds => _seconds ?? 0;

    public bool IsMeasuring => _measurement is not null;

    /// <param name="drain">The time that the window needs to run empty.</param>
    /// <param name="mayRise">False if the result may include the queue of nodes that are not measuring.</param>
    public void BeginMeasuring(TimeSpan now, TimeSpan drain, bool mayRise) =>
        _measurement = new(now + drain, now + 2 * drain + overloadWait, mayRise, HasSample: false);

    public bool TryEndMeasuring(TimeSpan now, out bool hasSample)
    {
        hasSample = _measurement is { HasSample: true };
        if (_measurement is not { } measurement || now < measurement.Until)
            return false;
        _measurement = null;
        return true;
    }

    /// <summary>Takes the sample of a request that had next to nothing of this node ahead of it.</summary>
    /// <param name="isIdle">Otherwise even a lone request may have met the queue of other nodes.</param>
    public void Learn(double trip, TimeSpan began, bool isIdle)
    {
        if (_measurement is not { } measurement || began < measurement.From)
        {
            if (_seconds is null || trip < _seconds || isIdle)
                _seconds = (trip + (_seconds ?? trip)) / 2;
            return;
        }

        _seconds = measurement is { MayRise: true, HasSample: false } ? trip : Math.Min(trip, _seconds ?? trip);
        // The other nodes' windows may take a little longer to run empty.
        if (!measurement.HasSample)
            _measurement = measurement with { Until = began + overloadWait / 2, HasSample = true };
    }

    public void LimitTo(double trip)
    {
        if (trip < _seconds)
            _seconds = trip;
    }

    private readonly record struct Measurement(TimeSpan From, TimeSpan Until, bool MayRise, bool HasSample);
}
