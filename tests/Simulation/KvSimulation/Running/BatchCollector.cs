using Akka.Actor;

namespace KvSimulation.Running;

/// <summary>Stands in for a node's front, and passes on what it was asked as one batch.</summary>
internal sealed class BatchCollector(IActorRef front) : MinimalActorRef
{
    private readonly List<BatchedRequest> _requests = [];

    public override ActorPath Path => front.Path;

    public override IActorRefProvider Provider => ((IInternalActorRef)front).Provider;

    public void Send() => front.Tell(new RequestBatch(_requests), ActorRefs.NoSender);

    protected override void TellInternal(object message, IActorRef? sender) =>
        _requests.Add(new BatchedRequest((ClientRequest)message, sender!));
}
