using System.Diagnostics.Metrics;

namespace KvHttp.Batches;

/// <summary>Admits and counts batches, and gives each a <see cref="BatchRun"/>.</summary>
internal sealed class BatchRunner : IBatchRunner
{
    private readonly HttpSettings _settings;
    private readonly EntityGate _gate;
    private readonly Admission _admission;
    private readonly ILogger _log;
    private int _open;
    private long _operations;

    public BatchRunner(HttpSettings settings, EntityGate gate, Admission admission, Meter meter, ILogger log)
    {
        (_settings, _gate, _admission, _log) = (settings, gate, admission, log);
        meter.CreateObservableUpDownCounter(
            "kv.batches.open", () => Volatile.Read(ref _open), "{batch}", "Running batches.");
        meter.CreateObservableCounter(
            "kv.batch.operations", () => Volatile.Read(ref _operations), "{operation}",
            "Operations in accepted batches.");
    }

    public async Task<(BatchResult[] Results, ProblemDocument? Refusal)> RunAsync(
        HttpContext context, IReadOnlyList<BatchOperation> operations, BatchMemory memory, TimeSpan left)
    {
        var wanted = Math.Min(operations.Count, _settings.Batch.MaxOperations);
        var cost = new Cost(_admission.Lanes.Batches, Math.Min(wanted, ConcurrencyOf(operations)));
        var pass = await _admission.EnterAsync(cost, left, context);
        if (pass.Refusal is { } reason)
            return ([], Problems.Unavailable(reason, _settings.RetryAfter, isWrite: true));

        left = pass.LeftOf(left);
        var windows = _admission.Windows;
        var window = operations.Any(operation => operation.Options.IsWrite) ? windows.Writes : windows.Reads;
        var work = BatchTurn.WorkOf(operations, (int)pass.Permits);
        var turn = await windows.EnterAsync(window, Requester.Of(context), work, left);
        if (turn.IsRefused)
        {
            pass.Dispose();
            return ([], Problems.Unavailable(windows.Refusal.Detail, _settings.RetryAfter, isWrite: true));
        }

        using var batchTurn = new BatchTurn(windows, window, turn, operations);
        Interlocked.Increment(ref _open);
        try
        {
            Interlocked.Add(ref _operations, operations.Count);
            var (exchange, expiry) = (Exchange.Of(context), BatchExpiry.In(context.Request.Headers)!.Value);
            using var run = new BatchRun(_settings, _gate, _admission, exchange, memory, expiry, _log)
            {
                TimeLeft = turn.LeftOf(left),
                Turn = batchTurn,
                Pass = pass,
            };
            return (await run.RunAsync(operations), null);
        }
        finally
        {
            Interlocked.Decrement(ref _open);
        }
    }

    /// <summary>
    /// How many permits a batch waits for. A batch of small plain writes may wait for more, so that they share commits.
    /// </summary>
    private long ConcurrencyOf(IReadOnlyList<BatchOperation> operations)
    {
        var (batch, lanes) = (_settings.Batch, _admission.Lanes);
        if (!batch.IsConcurrencyAuto || !operations.All(operation => operation.IsSmallPlainWrite))
            return batch.Concurrency;
        return Math.Clamp(_settings.MaxInFlight / batch.MaxOpen, batch.Concurrency, lanes.Batches.Limit);
    }
}
