using System.Runtime.CompilerServices;
using Akka.Kv.Client.Transport;

namespace Akka.Kv.Client.Leases;

/// <summary>The positions of a client that does not wait, but tries again. Its tries for a key share one.</summary>
internal sealed class KeptPositions
{
    private static readonly ConditionalWeakTable<Ring, KeptPositions> OfClients = new();

    private readonly Recent<string, QueuePosition> _positions = new(WaitHistory.LongestAbsence);
    private readonly Lock _gate = new();

    public static QueuePosition Resume(Ring ring, string key, QueuePosition fallback)
    {
        var kept = Of(ring);
        lock (kept._gate)
            return kept._positions.Use(key, fallback, ring.Clock.Now);
    }

    public static void Forget(Ring ring, string key)
    {
        var kept = Of(ring);
        lock (kept._gate)
            kept._positions.Forget(key);
    }

    private static KeptPositions Of(Ring ring) => OfClients.GetValue(ring, _ => new KeptPositions());
}
