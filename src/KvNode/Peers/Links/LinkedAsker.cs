using Akka.Actor;

namespace KvNode.Peers.Links;

/// <summary>Stands for who has asked a replica of this node over a <see cref="PeerLink"/>.</summary>
internal sealed class LinkedAsker(IActorRef link, IActorRef other, uint number, uint run) : MinimalActorRef
{
    /// <summary>On the other node: whose ring that is, a replica may want to know.</summary>
    public override ActorPath Path => other.Path;

    public override IActorRefProvider Provider => ((IInternalActorRef)link).Provider;

    protected override void TellInternal(object message, IActorRef? sender) =>
        link.Tell(new LinkAnswer(number, run, message), ActorRefs.NoSender);
}
