using KvNode.Peers.Health;
using KvNode.Ring;

namespace KvNode.Peers;

/// <summary>Tells from the peers' health whether this node can gather majorities.</summary>
internal static class AbsentPeers
{
    /// <summary>A broken connection is replaced sooner, and an overloaded peer still answers probes.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    /// <summary>Thread-safe.</summary>
    /// <param name="copies">Of each key, if the ring does not hold that number.</param>
    /// <returns>Null also on a node that is no member, since it serves nobody.</returns>
    public static Outage? FindOutage(PeerTable peers, int copies)
    {
        var (ring, self) = (peers.Ring, peers.Self.Member);
        return ring.Find(self.Address) is null
            ? null
            : Outage.Of(ring, ring.Copies ?? copies, node => node.Address != self.Address && IsAbsent(peers[node]));
    }

    private static bool IsAbsent(Peer peer) =>
        peer.Refusal() == Peer.NoPeerHeard || (peer.State == HealthState.Open && peer.Silence >= Patience);
}
