using Akka.Actor;
using KvMessages.Client;

namespace KvHttp.Store;

/// <summary>
/// The actor reference that receives a coordinator's reply for a waiting request. Akka's <c>Ask</c> does the same, but
/// would account for a tenth of a request's allocations.
/// </summary>
internal sealed class PendingReply(IActorRef front, TimeProvider time) : MinimalActorRef
{
    private readonly TaskCompletionSource<ClientReply> _reply =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    public override ActorPath Path => front.Path;

    public override IActorRefProvider Provider => ((IInternalActorRef)front).Provider;

    /// <exception cref="TimeoutException">There is no answer in time.</exception>
    public Task<ClientReply> AskAsync(ClientRequest request, TimeSpan patience)
    {
        front.Tell(request, this);
        return _reply.Task.WaitAsync(patience, time);
    }

    protected override void TellInternal(object message, IActorRef? sender)
    {
        if (message is ClientReply reply)
            _reply.TrySetResult(reply);
        else
            _reply.TrySetException((message as Status.Failure)?.Cause
                ?? new InvalidOperationException($"a coordinator has answered {message}"));
    }
}
