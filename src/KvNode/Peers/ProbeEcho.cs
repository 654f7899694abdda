namespace KvNode.Peers;

/// <summary>
/// Lets one probe and its answer serve both nodes. Each message has a stamp, and a probe echoes the last stamp that its
/// sender has heard. To the receiver, that is a late answer: it proves that the peer hears it, and bounds the moment at
/// which the peer has read its clock.
/// </summary>
/// <remarks>Times and stamps are milliseconds of a monotonic clock; each node stamps by its own.</remarks>
/// <param name="maxAge">An older stamp proves nothing about the present.</param>
internal sealed class ProbeEcho(long maxAge)
{
    private long? _sent;
    private (long Stamp, long At)? _heard;

    public void Sent(long stamp) => _sent = stamp;

    public void Heard(long stamp, long now) => _heard = (stamp, now);

    /// <summary>What a probe echoes. Clocks show whole milliseconds, so the time held is rounded down by one.</summary>
    public (long Stamp, long Held)? Give(long now) =>
        _heard is var (stamp, at) && now - at < maxAge ? (stamp, Math.Max(0, now - at - 1)) : null;

    /// <summary>
    /// Only the echo of the latest message counts. The probe's answer replaces that, so a peer that has stopped hearing
    /// this node cannot use a stamp twice.
    /// </summary>
    /// <returns>The earliest time at which the peer can have sent its probe; null if the echo does not count.</returns>
    public long? Take(long stamp, long held, long now) =>
        stamp == _sent && now - stamp < maxAge ? Math.Min(stamp + held, now) : null;
}
