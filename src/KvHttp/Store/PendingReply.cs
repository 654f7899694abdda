using System.Threading.Tasks.Sources;
using Akka.Dispatch;
using KvPlatform.Loops;

namespace KvHttp.Store;

/// <summary>
/// The actor reference that receives a coordinator's reply for a waiting request. Akka's <c>Ask</c> does the same, but
/// would account for a tenth of a request's allocations. The request goes on behind all work that is queued, so a busy
/// node writes its responses in batches.
/// </summary>
/// <param name="mayUseLoop">Whether the request may go on on the replier's loop, if the reply is small.</param>
internal sealed class PendingReply(IActorRef front, TimeProvider time, bool mayUseLoop)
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
            static self => ((PendingReply)self!).OnTimeout(), this, timeout, Timeout.InfiniteTimeSpan);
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

    public override string ToString() => "the response to a request for an entry";

    protected override void OnMessage(object message, IActorRef? sender) => End(message);

    /// <summary>After a pause, the coordinator's deadline is due too. Its reply says why, so it goes first.</summary>
    private void OnTimeout()
    {
        if (Loop.Current is { } loop)
            loop.Post(new ActionRunnable(() => End(ReceiveTimeout.Instance)), WorkKind.Gathering);
        else
            End(ReceiveTimeout.Instance);
    }

    private void End(object outcome)
    {
        if (Interlocked.CompareExchange(ref _outcome, outcome, null) is not null)
            return;
        if (mayUseLoop && outcome is not Found { Entry.Value.Length: > MemoryBudget.SmallValue })
            Loop.Queue(this);
        else
            ThreadPool.UnsafeQueueUserWorkItem(this, preferLocal: false);
    }
}
