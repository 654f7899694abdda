using KvNode.Clock;

namespace KvNode.Peers.Links;

/// <summary>Ring time as parcels carry it, in Unix milliseconds.</summary>
internal interface IParcelClock
{
    /// <inheritdoc cref="ExpiryClock.Told"/>
    long? Told { get; }

    void Hear(long time);
}

internal sealed class ParcelClock(HybridClock clock) : IParcelClock
{
    public long? Told => clock.Expiry.Told;

    public void Hear(long time) => clock.Heard.Hear(time, clock.Steady);
}
