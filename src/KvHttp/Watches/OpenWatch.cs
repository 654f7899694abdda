using KvHttp.Access;
using KvHttp.Logging;

namespace KvHttp.Watches;

/// <summary>A request's handle on its watch in the node. Disposing it ends the watch and returns its memory.</summary>
/// <param name="interruptions">Each of them ends the wait for a reply.</param>
internal sealed class OpenWatch(
    WatchRequest request, IActorRef front, MemoryBudget memory, HttpSettings settings, ILogger log, ReadPermit? permit,
    params CancellationToken[] interruptions) : IDisposable
{
    /// <summary>A watch replies by its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly CancellationTokenSource _interrupt =
        CancellationTokenSource.CreateLinkedTokenSource([.. interruptions, permit?.Revoked ?? default]);

    public WatchRequest Request { get; } = request with { Memory = memory.Lease() };

    /// <summary>Set when the caller has lost its access, which is an interruption too.</summary>
    public ProblemDocument? Refusal => permit?.Refusal;

    /// <returns>Null if interrupted.</returns>
    public Task<ClientReply?> FirstAsync(TimeSpan within) => AskAsync(front, Request, within);

    /// <returns>Null if interrupted.</returns>
    public Task<ClientReply?> NextAsync(IActorRef stream) =>
        AskAsync(stream, NextEvents.Instance, settings.WatchHeartbeat + Request.Timeout);

    /// <summary>Takes a further lease, since only the watch in the node may resize that of the request.</summary>
    /// <returns>Null for a small amount, which the limit on open watches bounds.</returns>
    public MemoryLease? Charge(long bytes)
    {
        var lease = bytes > MemoryBudget.SmallValue ? memory.Lease() : null;
        lease?.Resize(bytes);
        return lease;
    }

    /// <summary>Until the result is disposed, a slow reader of large values gives way when memory is short.</summary>
    public IDisposable? BeginTransfer(long bytes, HttpContext context) =>
        bytes <= MemoryBudget.SmallValue ? null : GiveWayIfSlow(bytes, context);

    /// <summary>Likewise, whatever the size.</summary>
    public IDisposable GiveWayIfSlow(long bytes, HttpContext context)
    {
        var transfer = new SlowTransfer(memory, settings, bytes);
        return new Transfer(transfer, transfer.CutOff.Register(context.Abort));
    }

    public void Dispose()
    {
        front.Tell(new CancelWatch(Request), ActorRefs.NoSender);
        Request.Memory!.Dispose();
        _interrupt.Dispose();
    }

    private async Task<ClientReply?> AskAsync(IActorRef target, object message, TimeSpan within)
    {
        if (_interrupt.IsCancellationRequested)
            return null;
        try
        {
            return await target.Ask<ClientReply>(message, within + Grace, _interrupt.Token);
        }
        catch (OperationCanceledException) when (_interrupt.IsCancellationRequested)
        {
            return null;
        }
        catch (AskTimeoutException)
        {
            HttpLog.NotAnswered(log, message.GetType().Name, within + Grace);
            return new Unavailable("the watch was not answered in time", settings.RetryAfter);
        }
    }

    private sealed class Transfer(SlowTransfer transfer, CancellationTokenRegistration cutOff) : IDisposable
    {
        public void Dispose()
        {
            cutOff.Dispose();
            transfer.Dispose();
        }
    }
}
