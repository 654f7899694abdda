using KvNode.Peers;
using KvNode.Peers.Health;

namespace KvNode.Admin.Pbm.Palettes;

/// <summary>The output of the <c>cluster</c> commands outside a cluster: the node's view of the ring.</summary>
internal static class NoClusterText
{
    /// <param name="missing">Why there is no cluster.</param>
    public static string Show(PeerTable peers, string missing) => string.Join('\n',
        peers.Ring.Members.Select(member => Line(peers[member]))
            .Append($"Count: {ClusterText.Nodes(peers.Ring.Members.Length)} of the ring; {missing}"));

    /// <inheritdoc cref="Show"/>
    public static string Status(PeerTable peers, string missing) =>
        $"""
        This node: {Line(peers.Self)}
        Leader: none; {missing}
        Members: {ClusterText.Nodes(peers.Ring.Members.Length)} of the ring, {peers.Others.Count(IsLost)} unreachable
        """;

    private static string Line(Peer peer)
    {
        var name = peer.Member.Address;
        return $"{name} | [{name}] | in the ring | {(IsLost(peer) ? "unreachable" : "")}".TrimEnd();
    }

    private static bool IsLost(Peer peer) => peer.State == HealthState.Open;
}
