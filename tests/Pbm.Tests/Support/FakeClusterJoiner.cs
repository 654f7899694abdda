using Akka.Actor;
using Akka.Cluster;
using KvNode.Clustering;

namespace Pbm.Tests.Support;

/// <summary>Says of its own system what a node's <c>ClusterJoiner</c> says of the node's place in a cluster.</summary>
internal sealed class FakeClusterJoiner : ReceiveActor
{
    public FakeClusterJoiner()
    {
        var cluster = Cluster.Get(Context.System);
        Receive<ClusterView.Get>(_ => Sender.Tell(new ClusterView(
            cluster, cluster.State.Members.Any(member => member.Address == cluster.SelfAddress) ? null : "not yet")));
    }
}
