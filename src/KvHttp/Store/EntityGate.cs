using System.Runtime.CompilerServices;
using KvHttp.Logging;

namespace KvHttp.Store;

/// <summary>Passes admitted requests to the front, and sees to it that each gets a reply.</summary>
/// <param name="deadlines">See <see cref="NodeParts.Deadlines"/>.</param>
internal sealed class EntityGate(
    HttpSettings settings, LiveRing ring, IActorRef front, ILogger log, TimeProvider? deadlines = null)
{
    /// <summary>A coordinator replies at its own deadline; if still silent this much later, it has failed.</summary>
    public static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    public IActorRef Front => front;

    public static TimeSpan TimeoutFor(ClientRequest request) => request.Timeout + Grace;

    /// <summary>The caller continues in the pool, where it may encode megabytes.</summary>
    public ValueTask<ClientReply> AskAsync(ClientRequest request) => AskAsync(request, mayUseLoop: false);

    /// <summary>The caller continues on the coordinator's loop, unless the reply has a large value.</summary>
    public ValueTask<ClientReply> AskOnLoopAsync(ClientRequest request) => AskAsync(request, mayUseLoop: true);

    /// <summary>The list must not change afterwards.</summary>
    public void Send(IReadOnlyList<BatchedRequest> requests) =>
        front.Tell(new RequestBatch(requests), ActorRefs.NoSender);

    /// <summary>Throws if the outcome is a failure or an unknown message.</summary>
    /// <param name="outcome">What the coordinator has sent, or <see cref="ReceiveTimeout"/>.</param>
    public ClientReply ReplyOf(ClientRequest request, object outcome) => outcome switch
    {
        ClientReply answer => OutageNote.AddTo(answer, ring),
        ReceiveTimeout or Status.Failure { Cause: TimeoutException } => OutageNote.AddTo(Unanswered(request), ring),
        Status.Failure { Cause: { } cause } => throw cause,
        _ => throw new InvalidOperationException($"unexpected reply from a coordinator: {outcome}"),
    };

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<ClientReply> AskAsync(ClientRequest request, bool mayUseLoop)
    {
        var pending = new PendingReply(front, deadlines ?? settings.TimeProvider, mayUseLoop);
        return ReplyOf(request, await pending.AskAsync(request, TimeoutFor(request)));
    }

    private NotEnoughReplicas Unanswered(ClientRequest request)
    {
        HttpLog.NotAnswered(log, request.GetType().Name, TimeoutFor(request));
        var isUnknown = request is not TransactionRequest { Writes: false };
        return new NotEnoughReplicas(
            request.Quorum.Ack, 0, request.Quorum.From, isUnknown, "the request was not answered in time");
    }
}
