using Akka.Actor;

namespace KvNode.Peers.Links;

/// <summary>Stands in for a remote asker, and passes the replica's reply to the <see cref="PeerLink"/>.</summary>
internal sealed class LinkedAsker(IActorRef link, IActorRef other, uint number, uint run) : MinimalActorRef
{
    /// <summary>A path on the peer, so that the <see cref="RingGuard"/> can tell which node asks.</summary>
    public override ActorPath Path => other.Path;

    public override IActorRefProvider Provider => ((IInternalActorRef)link).Provider;

    protected override void TellInternal(object message, IActorRef? sender) =>
        link.Tell(new LinkAnswer(number, run, message), ActorRefs.NoSender);
}
