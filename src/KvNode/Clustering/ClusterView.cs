using Akka.Cluster;

namespace KvNode.Clustering;

/// <summary>What a <see cref="ClusterJoiner"/> says when it is asked for this node's cluster.</summary>
/// <param name="Cluster">The extension of the node's <see cref="ClusterSystem"/>; null = none is running.</param>
/// <param name="Missing">Why the node is in no cluster; null = it is in one.</param>
internal sealed record ClusterView(Cluster? Cluster, string? Missing)
{
    /// <summary>Asks for the view.</summary>
    internal sealed record Get;
}
