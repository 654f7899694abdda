using KvMessages;
using KvNode.Peers;
using KvNode.Peers.Health;
using KvNode.Requests;
using KvNode.Ring;
using KvNode.Telemetry;

namespace KvNode.Health;

/// <summary>
/// The ring's verdict by what the peers have said in answer to the routine probes. It takes no message, so it suits
/// readiness and metrics, but it has no details. Thread-safe.
/// </summary>
internal static class LocalVerdict
{
    public static RingVerdict Of(Replication shared)
    {
        var (peers, ring) = (shared.Peers, shared.Ring);
        var copies = shared.Settings.ReplicasIn(ring);
        var indexes = new Lazy<Dictionary<RingMember, int>>(
            () => ring.Members.Index().ToDictionary(member => member.Item, member => member.Index));
        return new RingVerdict(
            [.. ring.Nodes.Select(HealthOf)],
            Enumerable.Range(0, Key.Partitions).Select(partition =>
                Array.ConvertAll(ring.Owners(partition, copies).AsSpan().ToArray(), owner => indexes.Value[owner])));

        MemberHealth HealthOf(RingMember node) => new(
            node.Address, MemberStates.Of(ring, node.Address),
            node.Address == peers.Self.Member.Address ? Fault.In(peers.Self.Faults) : FaultsOf(peers[node]));
    }

    private static IEnumerable<Fault> FaultsOf(Peer peer) => peer.Refusal() == Peer.NoPeerHeard
        || (peer.State == HealthState.Open && peer.Silence >= MemberHealth.UnreachableAfter)
        ? [new Fault(FaultKind.Unreachable)]
        : Fault.In(peer.Faults);
}
