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
    HttpSettings settings, IActorRef front, Action<IThreadPoolWorkItem> queue, ILogger log)
{
    /// <summary>A coordinator replies at its own deadline; if still silent this much later, it has failed.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(1);

    private readonly TimeProvider _time = settings.TimeProvider;
    private readonly EntityCheck _check = new(settings);
    private readonly LoadGate _reads = new(settings.MaxInFlight, settings.OverloadWait);
    private readonly LoadGate _writes = new(settings.MaxInFlight, settings.OverloadWait);
    private readonly ProblemDocument _tooLarge = Problems.TooLarge(settings.MaxValueSize);
    private readonly ProblemDocument _noReads = Overloaded(settings, isWrite: false);
    private readonly ProblemDocument _noWrites = Overloaded(settings, isWrite: true);

    public ValueTask HandleAsync(HttpContext context) => _check.Check(context, out var options) is { } problem
        ? context.RefuseAsync(problem)
        : AnswerAsync(context, options);

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    private async ValueTask AnswerAsync(HttpContext context, EntityOptions options)
    {
        byte[]? value = [];
        // Without the length check, an Upgrade header would make the connection's next bytes this request's body.
        if (options.Operation == Operation.Put && context.Request.Headers.ContentLength != 0)
            value = await BodyReader.ReadAsync(context.Request.BodyReader, settings.MaxValueSize);
        if (value is null)
        {
            await context.RefuseAsync(_tooLarge);
            return;
        }

        var request = options.ToRequest(value);
        if (Spans.AreWanted)
            request = request with { Span = Exchange.Of(context).Span };
        var isRead = options.Operation == Operation.Get;
        if (await AskAsync(isRead ? _reads : _writes, request) is { } reply)
            await EntityReply.WriteAsync(context, request, reply, _time);
        else
            await context.RefuseAsync(isRead ? _noReads : _noWrites);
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
