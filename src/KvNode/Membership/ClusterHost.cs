using Akka;
using Akka.Actor;
using Akka.Remote;
using KvNode.Lifecycle;
using KvNode.Peers;
using KvNode.Ring;
using KvNode.Settings;
using Microsoft.Extensions.Logging;

namespace KvNode.Membership;

/// <summary>Puts the node into a cluster, beside the data path: nothing of that waits for it, or needs it.</summary>
internal static class ClusterHost
{
    /// <returns>The <see cref="ClusterKeeper"/>; null when the node is to be in no cluster.</returns>
    /// <param name="resolve">An actor of a node, by its name under /user.</param>
    public static IActorRef? Start(
        ActorSystem system, NodeSettings settings, PeerTable peers, Func<RingMember, string, IActorRef> resolve,
        ILoggerFactory loggers)
    {
        if (!settings.Membership.Enabled)
            return null;
        var node = peers.Self.Member.Address;
        var keeper = system.ActorOf(ClusterKeeper.Props(new ClusterKeeperPlan
        {
            Peers = peers,
            Incarnation = (uint)AddressUidExtension.Uid(system),
            KeeperOf = member => resolve(member, ClusterKeeper.Name),
            PeerMonitor = resolve(peers.Self.Member, PeerMonitor.Name),
            Settings = settings.Membership,
            TakeSeat = ended => ClusterSystem.Take(settings, node, loggers, ended),
        }), ClusterKeeper.Name);
        // While the requests in flight are finished: the others need not hear of it first.
        NodeStop.Of(system).Add(
            StopPhase.Drain, "leave-cluster", settings.Membership.LeaveTimeout,
            // A node that has ended by itself has left already, and nobody answers.
            () => Task.WhenAny(
                keeper.Ask<Done>(ClusterKeeper.Leave.Instance, Timeout.InfiniteTimeSpan), NodeStop.Of(system).Ended));
        return keeper;
    }
}
