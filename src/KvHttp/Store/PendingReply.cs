using System.Threading.Tasks.Sources;

namespace KvHttp.Store;

/// <summary>
/// The actor reference that receives a coordinator's reply for a waiting request. Akka's <c>Ask</c> does the same, but
/// would account for a tenth of a request's allocations. The request goes on behind all work that is queued, so a busy
/// node writes its responses in batches.
/// </summary>
/// <param name="queue">See <see cref="NodeParts.QueueResponse"/>.</param>
internal sealed class PendingReply(IActorRef front, TimeProvider time, Action<IThreadPoolWorkItem> queue)
    : ReplyRef, IValueTaskSource<object>, IThreadPoolWorkItem
{
    private ManualResetValueTaskSourceCore<object> _reply;
    private ITimer? _timer;

    /// <summary>The first message or the timeout, whichever came first.</summary>
    private object? _outcome;

    protected override IActorRef Owner => front;

    /// <returns>The first message; <see cref="ReceiveTimeout"/> if none comes in time.</returns>
    public ValueTask<object> AskAsync(ClientRequest request, TimeSpan timeout)
    {
        _timer = time.CreateTimer(
            static self => ((PendingReply)self!).End(ReceiveTimeout.Instance),
            this, timeout, Timeout.InfiniteTimeSpan);
        front.Tell(request, this);
        return new ValueTask<object>(this, _reply.Version);
    }

    object IValueTaskSource<object>.GetResult(short token) => _reply.GetResult(token);

    ValueTaskSourceStatus IValueTaskSource<object>.GetStatus(short token) => _reply.GetStatus(token);

    void IValueTaskSource<object>.OnCompleted(
        Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _reply.OnCompleted(continuation, state, token, flags);

    void IThreadPoolWorkItem.Execute()
    {
        _timer?.Dispose();
        _reply.SetResult(_outcome!);
    }

    protected override void OnMessage(object message, IActorRef? sender) => End(message);

    private void End(object outcome)
    {
        if (Interlocked.CompareExchange(ref _outcome, outcome, null) is null)
            queue(this);
    }
}
