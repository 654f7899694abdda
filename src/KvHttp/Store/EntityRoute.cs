using System.Runtime.CompilerServices;
using KvHttp.Access;
using KvHttp.Load;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Traffic;
using KvMessages;
using KvMessages.Client;
using Microsoft.AspNetCore.Http;

namespace KvHttp.Store;

/// <summary>
/// <c>/v0/entity</c>: checks a request, reads its body, asks the front actor, and turns the reply into the response.
/// Once the front has a request, it runs to completion even if the client disconnects; only the response is dropped.
/// </summary>
/// <param name="queue">Queues the writing of a response.</param>
internal sealed class EntityRoute(
    HttpSettings settings, GrantCheck grants, EntityGate gate, MemoryBudget memory, DiscardPace discards,
    Action<IThreadPoolWorkItem> queue)
{
    private readonly TimeProvider _time = settings.TimeProvider;
    private readonly EntityCheck _check = new(settings);
    private readonly BodyReader _bodies =
        new(settings, memory, settings.MaxValueSize, Problems.TooLarge(settings.MaxValueSize));

    public ValueTask HandleAsync(HttpContext context) =>
        (_check.Check(context, out var options) ?? grants.Check(context, options.Key, options.IsWrite)) is { } problem
            ? context.RefuseAsync(problem)
            : AnswerAsync(context, options);

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder))]
    private async ValueTask AnswerAsync(HttpContext context, EntityOptions options)
    {
        using var lease = memory.Lease();
        var (value, problem) = options.Operation == Operation.Put
            ? await _bodies.ReadAsync(context.Request, lease, options.Copies)
            : new BodyReader.Body([]);
        // A slow upload must not outlast its API key.
        problem ??= grants.Check(context, options.Key, options.IsWrite);
        if (problem is not null)
        {
            lease.Resize(0);
            await discards.RefuseAsync(context, problem);
            return;
        }

        var request = options.ToRequest(value, lease);
        if (Spans.AreWanted)
            request = request with { Span = Exchange.Of(context).Span };
        var reply = await gate.AskAsync(request, queue);
        if (reply is null)
            await context.RefuseAsync(gate.RefusalOf(request));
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
}
