using Akka;
using Akka.Actor;
using Akka.Configuration;
using KvNode.Lifecycle;
using KvNode.Peers;

namespace KvNode.Membership;

/// <summary>
/// Puts the node into an Akka.Cluster. Requests neither wait for that nor need it. Read <see cref="ClusterKeeper"/>
/// next.
/// </summary>
internal static class ClusterStartup
{
    /// <returns>The <see cref="ClusterKeeper"/>; null when the node is to be in no cluster.</returns>
    /// <param name="akka">The configuration that the node's own actor system was made from.</param>
    public static IActorRef? Start(NodeContext node, MembershipSettings settings, Config akka, PeerTable peers)
    {
        if (!settings.Enabled)
            return null;
        var keeper = node.System.ActorOf(
            Props.Create(() => new ClusterKeeper(node, settings, akka, peers)), ClusterKeeper.Name);
        // Leave while the requests in flight drain: the peers need not hear of it first.
        node.Stop.Add(
            StopPhase.Drain, "leave-cluster", settings.LeaveTimeout,
            // A node that has ended by itself has left already, and nobody answers.
            () => Task.WhenAny(
                keeper.Ask<Done>(ClusterKeeper.Leave.Instance, Timeout.InfiniteTimeSpan), node.Stop.Ended));
        return keeper;
    }
}
