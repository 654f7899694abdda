using Akka.Actor;
using KvMessages.Peer;

namespace KvNode.Peers.Links;

/// <summary>
/// Where the parcels of all nodes arrive, also of those that this node does not know yet: each goes to the link with
/// the node that has sent it.
/// </summary>
/// <param name="linkTo">The link with a node, given as <c>host:port</c>.</param>
internal sealed class ParcelRouter(Func<string, IActorRef> linkTo) : UntypedActor
{
    public const string Name = "parcels";

    protected override void OnReceive(object message)
    {
        if (message is Parcel && Sender.Path.Address is { Host: { } host, Port: { } port })
            linkTo($"{host}:{port}").Forward(message);
        else
            Unhandled(message);
    }
}
