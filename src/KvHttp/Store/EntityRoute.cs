using System.Runtime.CompilerServices;
using Akka.Actor;
using KvHttp.Load;
using KvHttp.Logging;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Traffic;
using KvMessages;
using KvMessages.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace KvHttp.Store;

/// <summary>
/// <c>/v0/entity</c>: checks a request, reads its body, asks the front actor, and turns the reply into the response.
/// Once the front has a request, it runs to completion even if the client disconnects; only the response is dropped.
/// </summary>
/// <param name="queue">Queues the writing of a response.</param>
internal sealed class EntityRoute(
    HttpSettings settings, IActorRef front, MemoryBudget memory, Action<IThreadPoolWorkItem> queue, ILogger log)
{
    /// <summary>A coordinator replies at its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly TimeProvider _time = settings.TimeProvider;
    private readonly EntityCheck _check = new(settings);
    private readonly LoadGate _reads = new(settings.MaxInFlight, settings.OverloadWait);
    private readonly LoadGate _writes = new(settings.MaxInFlight, settings.OverloadWait);
    private readonly DiscardPace _discards = new(settings);
    private readonly BodyReader _bodies = new(settings, memory);
    private readonly ProblemDocument _noReads = Overloaded(settings, isWrite: false);
    private readonly ProblemDocument _noWrites = Overloaded(settings, isWrite: true);

    public ValueTask HandleAsync(HttpContext context) => _check.Check(context, out var options) is { } problem
        ? context.RefuseAsync(problem)
        : AnswerAsync(context, options);

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    private async ValueTask AnswerAsync(HttpContext context, EntityOptions options)
    {
        using var lease = memory.Lease();
        // Besides the value, each replica's message or journal event holds a copy.
        var (value, problem) = options.Operation == Operation.Put
            ? await _bodies.ReadAsync(context.Request, lease, copies: 1 + options.Quorum.From)
            : new BodyReader.Body([]);
        if (problem is not null)
        {
            lease.Resize(0);
            await context.RefuseAsync(problem);
            if (context.Request is { ContentLength: > MemoryBudget.SmallValue and var unread, Headers.Expect.Count: 0 })
                await _discards.WaitAsync(unread);
            return;
        }

        var request = options.ToRequest(value, lease);
        if (Spans.AreWanted)
            request = request with { Span = Exchange.Of(context).Span };
        var isRead = options.Operation == Operation.Get;
        var reply = await AskAsync(isRead ? _reads : _writes, request);
        if (reply is null)
            await context.RefuseAsync(isRead ? _noReads : _noWrites);
        else if (reply is Found { Entry.Value.Length: > MemoryBudget.SmallValue } large)
            await SendLargeAsync(context, request, large);
        else
            await EntityReply.WriteAsync(context, request, reply, _time);
    }

    private async ValueTask SendLargeAsync(HttpContext context, ClientRequest request, Found found)
    {
        using var transfer = new SlowTransfer(memory, settings, found.Entry.Value.Length);
        await using var cutOff = transfer.CutOff.Register(context.Abort);
        await EntityReply.WriteAsync(context, request, found, _time);
    }

    /// <returns>Null when the node is overloaded.</returns>
    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<ClientReply?> AskAsync(LoadGate gate, ClientRequest request)
    {
        var began = _time.GetTimestamp();
        if (!gate.TryEnter(_time.GetElapsedTime(0, began)))
            return null;
        ClientReply? reply = null;
        try
        {
            return reply = await new PendingReply(front, _time, queue).AskAsync(request, request.Timeout + Grace);
        }
        catch (TimeoutException)
        {
            return Unanswered(request);
        }
        finally
        {
            var isServed = reply is not (null or NotEnoughReplicas or Unavailable or Unsupported);
            gate.Leave(isServed ? _time.GetElapsedTime(began) : null);
        }
    }

    /// <summary>Built once, since an overloaded node refuses thousands of requests per second.</summary>
    private static ProblemDocument Overloaded(HttpSettings settings, bool isWrite) => Problems.Unavailable(
        "as many requests wait on this node as it can answer in time", settings.RetryAfter, isWrite);

    private NotEnoughReplicas Unanswered(ClientRequest request)
    {
        HttpLog.NotAnswered(log, request.GetType().Name, request.Timeout + Grace);
        return new NotEnoughReplicas(
            request.Quorum.Ack, 0, request.Quorum.From, OutcomeUnknown: true, "the request was not answered in time");
    }
}
