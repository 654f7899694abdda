using KvMessages.Peer;

namespace KvNode.Membership;

/// <summary>
/// Where a node belongs, by what it and the peers that it hears say of themselves. Nodes that hear each other come to
/// steps that fit together: one of them forms a cluster, and of two clusters the members of the weaker one go over.
/// </summary>
/// <param name="Node">Its name in the ring.</param>
/// <param name="Addresses">Addresses of the members that it knows.</param>
internal sealed record ClusterChoice(string Node, ClusterRank Own, IReadOnlySet<string> Addresses)
{
    /// <param name="peers">What they have said lately.</param>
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
    /// Each is a member to the other. One-sided, it means that the cluster has removed the one who does not know it
    /// yet.
    /// </summary>
    public bool IsWithUs(PeerCluster peer) => Own.Members > 0 && peer.KnowsReceiver && Addresses.Contains(peer.Seat);

    private bool IsWeakerThan(PeerCluster peer) =>
        Own.CompareTo(ClusterRank.Of(peer)) is var order && (order < 0 || (order == 0 && !peer.KnowsReceiver));
}
