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
        _settings = settings;
        _gate = gate;
        _admission = admission;
        _log = log;
        meter.CreateObservableUpDownCounter(
            "kv.batches.open", () => Volatile.Read(ref _open), "{batch}", "Running batches.");
        meter.CreateObservableCounter(
            "kv.batch.operations", () => Volatile.Read(ref _operations), "{operation}",
            "Operations in accepted batches.");
    }

    /// <summary>The permits of a full batch of small plain writes, which start together to share commits.</summary>
    private long MostPermits => Math.Min(
        _settings.Batch.MaxOperations,
        _settings.Batch is { IsConcurrencyAuto: true, MaxOpen: > 0 } batch
            ? Math.Clamp(_settings.MaxInFlight / batch.MaxOpen, batch.Concurrency, _admission.Lanes.Batches.Limit)
            : _settings.Batch.Concurrency);

    /// <summary>While requests wait, a large body queues for the most permits that it may need.</summary>
    public ValueTask<Admission.Pass> ReserveAsync(HttpContext context, int size, TimeSpan left) =>
        size > MemoryBudget.SmallValue && _admission.Waiting > 0
            ? _admission.EnterAsync(new Cost(_admission.Lanes.Batches, MostPermits), left, context)
            : default;

    public async Task<(BatchResult[] Results, ProblemDocument? Refusal)> RunAsync(
        HttpContext context, IReadOnlyList<BatchOperation> operations, BatchMemory memory, TimeSpan left)
    {
        var cost = new Cost(_admission.Lanes.Batches, PermitsOf(operations));
        var pass = memory.Reserved.Permits > 0
            ? memory.Reserved.Keep(cost.Permits)
            : await _admission.EnterAsync(cost, left, context);
        memory.Reserved = default;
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
            var exchange = Exchange.Of(context);
            var expiry = BatchExpiry.In(context.Request.Headers)!.Value;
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

    private long PermitsOf(IReadOnlyList<BatchOperation> operations)
    {
        var most = Math.Min(operations.Count, MostPermits);
        return operations.All(one => one.IsSmallPlainWrite) ? most : Math.Min(most, _settings.Batch.Concurrency);
    }
}
