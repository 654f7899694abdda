namespace KvSimulation.Tests.Support;

/// <summary>Stands in for a node's front, and passes on what it was asked as one batch.</summary>
internal sealed class BatchCollector(IActorRef front) : MinimalActorRef
{
    private readonly List<BatchedRequest> _requests = [];

    public override ActorPath Path => front.Path;

    public override IActorRefProvider Provider => ((IInternalActorRef)front).Provider;

    /// <summary>Sends the requests to the node's front as one batch.</summary>
    public static Task<ClientReply>[] Ask(Machine machine, IEnumerable<ClientRequest> requests)
    {
        var batch = new BatchCollector(machine.Node!.Front);
        Task<ClientReply>[] replies = [.. requests.Select(request => machine.Ask(request, batch))];
        machine.Node.Front.Tell(new RequestBatch(batch._requests), ActorRefs.NoSender);
        return replies;
    }

    protected override void TellInternal(object message, IActorRef? sender) =>
        _requests.Add(new BatchedRequest((ClientRequest)message, sender!));
}
