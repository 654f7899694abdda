using System.Runtime.CompilerServices;
using KvHttp.Load;
using KvHttp.Logging;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Store;
using KvHttp.Traffic;
using Microsoft.Extensions.Logging;

namespace KvHttp.Batches;

/// <summary>Runs the operations of one batch, a few at a time, each as an ordinary request.</summary>
/// <param name="expiry">See <see cref="BatchExpiry"/>.</param>
internal sealed class BatchRun(
    HttpSettings settings, EntityGate gate, Exchange exchange, BatchMemory memory, long expiry, ILogger log)
{
    private readonly long _beganAt = settings.TimeProvider.GetTimestamp();

    /// <summary>The time in which operations may start: the timeout, less the wait for admission.</summary>
    public required TimeSpan TimeLeft { get; init; }

    public async Task<BatchResult[]> RunAsync(IReadOnlyList<BatchOperation> operations)
    {
        var (results, last) = (new BatchResult[operations.Count], -1);
        var workers = Math.Min(settings.Batch.Concurrency, results.Length);
        await Task.WhenAll(Enumerable.Range(0, workers).Select(_ => WorkAsync()));
        return results;

        async Task WorkAsync()
        {
            while (Interlocked.Increment(ref last) is var index && index < results.Length)
            {
                var (operation, beganAt) = (operations[index], exchange.Meter.BeginOperation());
                var left = TimeLeft - settings.TimeProvider.GetElapsedTime(_beganAt, beganAt);
                using var pass = await gate.AdmitValueAsync(operation.Value.Length, left, client: null);
                results[index] = WhySkipped(operation.Options, pass.Refusal, left - pass.Waited) is { } problem
                    ? BatchResult.Of(operation.Options.Key, problem)
                    : await AskAsync(operation);
                exchange.Meter.EndOperation(operation.Options.Operation, results[index].Status, beganAt);
            }
        }
    }

    /// <summary>The last reply goes on to encode megabytes, which must not hold up a peer's reader thread.</summary>
    private static void QueueInPool(IThreadPoolWorkItem reply) =>
        ThreadPool.UnsafeQueueUserWorkItem(reply, preferLocal: false);

    private ProblemDocument? WhySkipped(in EntityOptions options, string? refusal, TimeSpan left)
    {
        var isWrite = options.Operation != Operation.Get;
        if (refusal is not null)
            return Problems.Unavailable(refusal, settings.RetryAfter, isWrite);
        // A batch that outlasted the drain would lose the results of all its operations.
        if (exchange.IsDraining)
            return Problems.Unavailable(Admission.Stopping, settings.RetryAfter, isWrite);
        if (settings.TimeProvider.GetUtcNow().ToUnixTimeMilliseconds() - expiry is > 0 and var late)
        {
            return Problems.Unavailable(
                $"the time in {BatchExpiry.Header} passed {late} ms ago by this node's clock", settings.RetryAfter,
                isWrite);
        }

        if (left > TimeSpan.Zero)
            return isWrite ? null : memory.WhyFull;
        return Problems.Unavailable(
            $"the operation did not start within the timeout of {(long)options.Timeout.TotalMilliseconds} ms",
            settings.RetryAfter, isWrite);
    }

    [AsyncMethodBuilder(typeof(PoolingAsyncValueTaskMethodBuilder<>))]
    private async ValueTask<BatchResult> AskAsync(BatchOperation operation)
    {
        using var lease = memory.LeaseFor(operation);
        var request = operation.Options.ToRequest(operation.Value, lease);
        if (exchange.Span is { } span)
            request = request with { Span = span };
        try
        {
            if (await gate.AskAsync(request, QueueInPool) is not { } reply)
                return BatchResult.Of(request.Key, gate.RefusalOf(request));
            var result = BatchResult.Of(operation, request, reply);
            return result.Entry is { } entry && memory.AddResult(entry.Value.Length) is { } noRoom
                ? BatchResult.Of(request.Key, noRoom)
                : result;
        }
        catch (Exception error)
        {
            // The client still needs the results of the other operations.
            HttpLog.RequestFailed(log, "POST", exchange.Route!, error);
            return BatchResult.Of(request.Key, Problems.Internal);
        }
    }
}
