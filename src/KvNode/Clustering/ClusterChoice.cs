using KvMessages.Peer;

namespace KvNode.Clustering;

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

/// <summary>The strength of a node's cluster. When two clusters meet, the one with the higher rank survives.</summary>
/// <param name="Members">The members that the node reaches, itself included; 0 = it is in no cluster.</param>
/// <param name="Leader">The leader's cluster address, which breaks ties between clusters of the same size.</param>
internal readonly record struct ClusterRank(int Members, string Leader) : IComparable<ClusterRank>
{
    public static ClusterRank Of(PeerCluster peer) => new(peer.Members, peer.Leader);

    public int CompareTo(ClusterRank other) => Members != other.Members
        ? Members.CompareTo(other.Members)
        : string.CompareOrdinal(other.Leader, Leader);
}

/// <summary>What a node does next about its cluster membership.</summary>
internal closed record ClusterStep;

internal sealed record Stay : ClusterStep;

/// <summary>Begins a cluster that others can join.</summary>
internal sealed record Form : ClusterStep;

/// <param name="Address">Address of a member.</param>
internal sealed record Join(string Address) : ClusterStep;

/// <summary>Abandons the current cluster, to join another as a new member.</summary>
internal sealed record Rejoin : ClusterStep;
