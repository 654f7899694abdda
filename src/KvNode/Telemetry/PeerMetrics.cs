using System.Diagnostics.Metrics;
using KvNode.Peers;
using KvNode.Peers.Health;

namespace KvNode.Telemetry;

/// <summary>The other nodes of the ring, as this one sees them.</summary>
internal static class PeerMetrics
{
    public static void AddTo(Meter meter, PeerTable peers)
    {
        meter.CreateObservableGauge(
            "kv.peer.up",
            () => peers.Others.Select(peer => Of(peer, peer.State == HealthState.Closed ? 1 : 0)),
            unit: null,
            "1 = the peer answers; 0 = it is down or slow, and not asked.");
        meter.CreateObservableUpDownCounter(
            "kv.peer.open_questions",
            () => peers.Others.Select(peer => Of(peer, peer.Condition.InFlight)),
            "{question}",
            "Questions to the peer's replicas that it has not answered yet.");
    }

    private static Measurement<int> Of(Peer peer, int value) =>
        new(value, new KeyValuePair<string, object?>("peer", peer.Member.Address));
}
