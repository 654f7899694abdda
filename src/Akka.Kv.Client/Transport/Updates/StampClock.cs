namespace Akka.Kv.Client.Transport.Updates;

/// <summary>
/// Predicts the ring time from which a node counts the ttl of a conditional write. That is for nodes that do not know
/// <c>keepExpiry</c>. Times are Unix milliseconds.
/// </summary>
/// <remarks>
/// A batch's expiry needs another estimate, and cannot share this one. It must never be late, so it uses a lower bound
/// of one node's clock, from <c>Kv-Time</c>. This one includes the latency, and needs no such header.
/// </remarks>
internal sealed class StampClock
{
    /// <summary>
    /// How far the last write's stamp was ahead of the client's time of sending: clock offset plus latency. With only
    /// the last one, the errors of successive writes cancel out.
    /// </summary>
    private long _lead;

    /// <param name="now">By the client's clock.</param>
    /// <param name="date">The <c>Date</c> of a recent answer, which has whole seconds.</param>
    /// <param name="age">The time since that answer was asked for.</param>
    public long Predict(long now, DateTimeOffset? date, TimeSpan age)
    {
        var guess = now + Volatile.Read(ref _lead);
        return date?.ToUnixTimeMilliseconds() is { } earliest
            ? Math.Clamp(guess, earliest, earliest + 1000 + (long)age.TotalMilliseconds)
            : guess;
    }

    /// <summary>A version has the time at which a write's two rounds began; the ttl counts from between them.</summary>
    /// <param name="sentAt">By the client's clock.</param>
    /// <returns>The estimated stamp of this write.</returns>
    public long Learn(long sentAt, KvVersion version, TimeSpan took)
    {
        var stamp = VersionTime.Of(version) + (long)Math.Round(took.TotalMilliseconds / 2);
        Volatile.Write(ref _lead, stamp - sentAt);
        return stamp;
    }
}
