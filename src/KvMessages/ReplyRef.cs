using Akka.Actor;

namespace KvMessages;

/// <summary>
/// An actor reference without an actor: it handles each message at once, on the sender's thread. Most receive the reply
/// to one request, for which an actor or an <c>Ask</c> would cost more than the work. Selections do not find it, and it
/// cannot be watched. It has no fields, since a request allocates several.
/// </summary>
internal abstract class ReplyRef : MinimalActorRef
{
    public override ActorPath Path => Owner.Path;

    public sealed override IActorRefProvider Provider => ((IInternalActorRef)Owner).Provider;

    /// <summary>A reference of the same actor system, which lends this one its path and its provider.</summary>
    protected abstract IActorRef Owner { get; }

    /// <summary>Several threads may call it at the same time. It must not block.</summary>
    protected abstract void OnMessage(object message, IActorRef? sender);

    protected sealed override void TellInternal(object message, IActorRef? sender) => OnMessage(message, sender);
}
