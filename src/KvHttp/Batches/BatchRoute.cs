using System.Diagnostics.Metrics;
using System.Text;
using System.Text.Json;
using KvHttp.Access;
using KvHttp.Load;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Store;
using KvMessages.Client;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.Logging;

namespace KvHttp.Batches;

/// <summary>
/// <c>/v0/batch</c>: reads and checks the whole batch, runs it, and sends the results. A batch counts as open only
/// while it runs, so slow clients cannot take all places; the memory budget bounds uploads and downloads.
/// </summary>
internal sealed class BatchRoute
{
    public const string Stopping = "the node is stopping: use another node";

    /// <summary>Results are sent after so many bytes, so their text is never in memory all at once.</summary>
    private const int FlushSize = 16 * 1024;

    private readonly HttpSettings _settings;
    private readonly GrantCheck _grants;
    private readonly EntityGate _gate;
    private readonly MemoryBudget _budget;
    private readonly DiscardPace _discards;
    private readonly ILogger _log;
    private readonly BatchCheck _check;
    private readonly BodyReader _bodies;
    private readonly Admission _open;
    private readonly ProblemDocument _full;
    private long _operations;

    public BatchRoute(
        HttpSettings settings, GrantCheck grants, EntityGate gate, MemoryBudget budget, DiscardPace discards,
        Meter meter, ILogger log)
    {
        (_settings, _grants, _gate, _budget, _discards, _log) = (settings, grants, gate, budget, discards, log);
        _check = new BatchCheck(settings);
        _bodies = new BodyReader(settings, budget, _check.MaxBodySize, _check.TooLarge);
        _open = new Admission(settings.Batch.MaxOpen);
        _full = Unavailable($"the node has reached its limit of {_open.Limit} running batches (kv.batch.max-open)");
        meter.CreateObservableUpDownCounter("kv.batches.open", () => _open.Inside, "{batch}", "Running batches.");
        meter.CreateObservableCounter(
            "kv.batch.operations", () => Volatile.Read(ref _operations), "{operation}",
            "Operations in accepted batches.");
    }

    public ValueTask HandleAsync(HttpContext context)
    {
        if (_check.Check(context.Request, out var common, out var charset) is { } problem)
            return context.RefuseAsync(problem);
        var exchange = Exchange.Of(context);
        exchange.Span = RequestSpan.Begin(exchange);
        return exchange.IsDraining ? context.RefuseAsync(Unavailable(Stopping))
            : _open.Inside >= _open.Limit ? _discards.RefuseAsync(context, _full)
            : AnswerAsync(context, common, charset);
    }

    private async ValueTask AnswerAsync(HttpContext context, EntityOptions common, Encoding charset)
    {
        using var memory = new BatchMemory(_settings, _budget);
        // One copy more than a PUT: the JSON itself.
        var (body, unread) = await _bodies.ReadAsync(context.Request, memory.Body, common.Copies + 1);
        if (unread is not null)
        {
            memory.Body.Resize(0);
            await _discards.RefuseAsync(context, unread);
        }
        else if (new BatchParser(_settings, common).Parse(body, charset, out var operations) is { } malformed)
            await context.RefuseAsync(malformed);
        else if (CheckGrants(context, operations) is { } refusal)
            await context.RefuseAsync(refusal);
        else if (await TryRunAsync(context, operations, memory) is { } results)
            await SendAsync(context, results, memory.ResultSize);
        else
            await context.RefuseAsync(_full);
    }

    private ProblemDocument? CheckGrants(HttpContext context, IReadOnlyList<BatchOperation> operations)
    {
        for (var i = 0; i < operations.Count; i++)
        {
            if (_grants.Check(context, operations[i].Options.Key, operations[i].Options.IsWrite) is { } refusal)
                return refusal.WithDetail($"no operation was run: {refusal.Detail}") with { Operation = i };
        }

        return null;
    }

    /// <returns>Null when too many batches are open.</returns>
    private async Task<BatchResult[]?> TryRunAsync(
        HttpContext context, IReadOnlyList<BatchOperation> operations, BatchMemory memory)
    {
        if (!_open.TryEnter())
            return null;
        try
        {
            Interlocked.Add(ref _operations, operations.Count);
            var (exchange, expiry) = (Exchange.Of(context), BatchExpiry.In(context.Request.Headers)!.Value);
            return await new BatchRun(_settings, _gate, exchange, memory, expiry, _log).RunAsync(operations);
        }
        finally
        {
            _open.Leave();
        }
    }

    private async Task SendAsync(HttpContext context, BatchResult[] results, long size)
    {
        using var transfer = new SlowTransfer(_budget, _settings, size);
        await using var cutOff = transfer.CutOff.Register(context.Abort);
        context.Response.ContentType = "application/json";
        BatchExpiry.TellTime(context.Response, _settings.TimeProvider);
        await context.Response.StartAsync();
        using var json = new Utf8JsonWriter(context.Response.BodyWriter, EntryJson.Options);
        json.WriteStartObject();
        json.WriteStartArray("results"u8);
        var sent = 0L;
        foreach (var result in results)
        {
            result.WriteTo(json);
            if (json.BytesCommitted + json.BytesPending - sent < FlushSize)
                continue;
            json.Flush();
            sent = json.BytesCommitted;
            if ((await context.Response.BodyWriter.FlushAsync()).IsCompleted)
                return;
        }

        json.WriteEndArray();
        json.WriteEndObject();
    }

    private ProblemDocument Unavailable(string reason) =>
        Problems.Unavailable(reason, _settings.RetryAfter, isWrite: true);
}
