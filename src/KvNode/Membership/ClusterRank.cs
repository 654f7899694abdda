using KvMessages.Peer;

namespace KvNode.Membership;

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
