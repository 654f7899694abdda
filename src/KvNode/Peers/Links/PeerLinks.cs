using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Remote;
using KvMessages.Replica;

namespace KvNode.Peers.Links;

/// <summary>
/// This node's links, one to each node that it asks or that asks it. Safe to use from all threads.
/// </summary>
/// <param name="system">Of the requests.</param>
/// <param name="self">This node, as <c>host:port</c>.</param>
/// <param name="maxOnTheWay">Bytes of values that may be on their way to a node as answers.</param>
/// <param name="resolve">A reference to an actor of this name on a node, given as <c>host:port</c>.</param>
internal sealed class PeerLinks(
    ActorSystem system, string self, long maxOnTheWay, Func<string, string, IActorRef> resolve)
{
    /// <summary>Room in a remote message for what is not the parcel.</summary>
    private const int Overhead = 4 * 1024;

    private readonly ConcurrentDictionary<string, Lazy<IActorRef>> _links = new(StringComparer.OrdinalIgnoreCase);
    private Func<ReplicaRequest, IActorRef> _replicaFor = _ => ActorRefs.Nobody;

    /// <summary>Whom to ask: an actor of this node, or the link with another one, where that finds it.</summary>
    /// <param name="node">Its name in the ring.</param>
    /// <param name="name">Of the actor.</param>
    public IActorRef Find(string node, string name) => node == self ? resolve(node, name) : To(node);

    private IActorRef To(string node) =>
        _links.GetOrAdd(node, name => new Lazy<IActorRef>(() => Start(name))).Value;

    /// <summary>From now on other nodes are answered.</summary>
    /// <param name="replicaFor">Who answers a question on this node.</param>
    public void Serve(Func<ReplicaRequest, IActorRef> replicaFor)
    {
        _replicaFor = replicaFor;
        system.ActorOf(Props.Create(() => new ParcelRouter(To)), ParcelRouter.Name);
    }

    private IActorRef Start(string node)
    {
        var frame = system.Settings.Config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size", null);
        var plan = new PeerLinkPlan
        {
            Node = node,
            Other = resolve(node, ParcelRouter.Name),
            Run = (uint)AddressUidExtension.Uid(system),
            MaxParcel = (int)(frame ?? int.MaxValue) - Overhead,
            MaxOnTheWay = maxOnTheWay,
            ReplicaFor = question => _replicaFor(question),
        };
        // Names of actors have no brackets, and IPv6 addresses do.
        var name = node.Replace("[", "", StringComparison.Ordinal).Replace("]", "", StringComparison.Ordinal);
        return system.ActorOf(
            Props.Create(() => new PeerLink(plan)).WithDispatcher("akka.actor.link-dispatcher"), $"link-{name}");
    }
}
