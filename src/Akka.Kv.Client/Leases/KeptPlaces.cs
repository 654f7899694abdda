using System.Runtime.CompilerServices;
using Akka.Kv.Client.Transport;

namespace Akka.Kv.Client.Leases;

/// <summary>The places of a client that does not wait, but tries again. Its tries for a key share one.</summary>
internal sealed class KeptPlaces
{
    private static readonly ConditionalWeakTable<Ring, KeptPlaces> OfClients = new();

    private readonly Recent<string, Place> _places = new(Standing.LongestAbsence);
    private readonly Lock _gate = new();

    public static Place Resume(Ring ring, string key, Place fallback)
    {
        var kept = Of(ring);
        lock (kept._gate)
            return kept._places.Use(key, fallback, ring.Clock.Now);
    }

    public static void Forget(Ring ring, string key)
    {
        var kept = Of(ring);
        lock (kept._gate)
            kept._places.Forget(key);
    }

    private static KeptPlaces Of(Ring ring) => OfClients.GetValue(ring, _ => new KeptPlaces());
}
