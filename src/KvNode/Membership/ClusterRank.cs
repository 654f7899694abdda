using KvMessages.Peer;

namespace KvNode.Membership;

/// <summary>How a node stands in its cluster. When two clusters meet, the one with the greater value stays.</summary>
/// <param name="Members">Those that the node reaches, itself included; 0: it is in no cluster.</param>
/// <param name="Leader">Address of the leader's seat. It tells clusters of the same size apart.</param>
internal readonly record struct ClusterRank(int Members, string Leader) : IComparable<ClusterRank>
{
    public static ClusterRank Of(PeerCluster peer) => new(peer.Members, peer.Leader);

    public int CompareTo(ClusterRank other) => Members != other.Members
        ? Members.CompareTo(other.Members)
        : string.CompareOrdinal(other.Leader, Leader);
}
