using KvMessages.Peer;

namespace KvNode.Peers;

/// <summary>A peer has announced that it takes forwarded transactions.</summary>
/// <param name="Run">The peer's run that has said so. The next one has another clock.</param>
/// <param name="ClockAhead">The least by which its monotonic clock is ahead of this node's. The announcement's time on
/// the way lowers it, so a deadline that is converted with it comes early, not late.</param>
/// <param name="Latency">See <see cref="OwnLatency"/>; null = it announces none.</param>
internal sealed record ForwardOffer(ulong Run, TimeSpan ClockAhead, TimeSpan? Latency)
{
    /// <returns>Null if the peer takes none.</returns>
    public static ForwardOffer? In(PeerAlive alive, TimeSpan now) =>
        alive.ForwardClock is { } clock ? new ForwardOffer(alive.Incarnation, clock - now, alive.Latency) : null;
}
