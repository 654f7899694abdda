using KvMessages.Peer;
using KvNode.Lifecycle;

namespace KvNode.Peers.Links;

/// <summary>
/// Receives all parcels and value frames, even from unknown nodes, and forwards each to the link for its sender.
/// </summary>
/// <param name="linkTo">The link with a node, given as <c>host:port</c>.</param>
internal sealed class ParcelRouter(Func<string, IActorRef> linkTo) : UntypedActor
{
    public const string Name = "parcels";

    protected override void OnReceive(object message)
    {
        if (message is Parcel && Sender.Path.Address is { Host: { } host, Port: { } port })
            linkTo($"{host}:{port}").Forward(message);
        else if (message is FrameArrived arrived)
            linkTo(arrived.Node).Forward(arrived.Frame);
        else
            Unhandled(message);
    }
}
