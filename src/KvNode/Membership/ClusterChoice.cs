using KvMessages.Peer;

namespace KvNode.Membership;

/// <summary>
/// Chooses a node's next step from its own view and its peers' reports. Nodes that hear each other choose compatible
/// steps: only one forms a cluster, and when two clusters meet, the members of the weaker one join the stronger.
/// </summary>
/// <param name="Node">Its name in the ring.</param>
/// <param name="Addresses">Addresses of the members that it knows.</param>
internal sealed record ClusterChoice(string Node, ClusterRank Own, IReadOnlySet<string> Addresses)
{
    /// <param name="peers">The peers' recent reports.</param>
    public ClusterStep Next(IReadOnlyCollection<PeerCluster> peers)
    {
        var best = peers.Where(peer => peer.Members > 0 && !IsWithUs(peer)).MaxBy(ClusterRank.Of);
        if (Own.Members > 0)
            return best is not null && IsWeakerThan(best) ? new Rejoin() : new Stay();
        if (best is not null)
            return new Join(best.Seat);
        // Nobody has a cluster: the first by name begins, and the others wait for it.
        return peers.All(peer => string.CompareOrdinal(Node, peer.Node) < 0) ? new Form() : new Stay();
    }

    /// <summary>
    /// Whether this node and the peer each count the other as a member. If only one does, that one was removed from the
    /// cluster and does not know it yet.
    /// </summary>
    public bool IsWithUs(PeerCluster peer) => Own.Members > 0 && peer.KnowsReceiver && Addresses.Contains(peer.Seat);

    private bool IsWeakerThan(PeerCluster peer) =>
        Own.CompareTo(ClusterRank.Of(peer)) is var order && (order < 0 || (order == 0 && !peer.KnowsReceiver));
}
