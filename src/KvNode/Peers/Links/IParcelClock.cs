using KvMessages.Wire;
using KvNode.Clock;

namespace KvNode.Peers.Links;

/// <summary>Ring time as parcels carry it.</summary>
internal interface IParcelClock
{
    /// <inheritdoc cref="ExpiryClock.Told"/>
    ToldTime? Told { get; }

    void Hear(ToldTime told);
}

/// <param name="ringName">The present <see cref="HashRing.Name"/>.</param>
internal sealed class ParcelClock(HybridClock clock, Func<ulong> ringName) : IParcelClock
{
    public ToldTime? Told => clock.Expiry.Told is { } time ? new ToldTime(ringName(), time) : null;

    /// <summary>Another ring's time could make live values look expired to writes.</summary>
    public void Hear(ToldTime told)
    {
        if (told.Ring == ringName())
            clock.Heard.Hear(told.Time, clock.Steady);
    }
}
