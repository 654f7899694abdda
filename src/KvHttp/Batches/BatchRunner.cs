using System.Diagnostics.Metrics;

namespace KvHttp.Batches;

/// <summary>Admits and counts batches, and gives each a <see cref="BatchRun"/>.</summary>
internal sealed class BatchRunner : IBatchRunner
{
    private readonly HttpSettings _settings;
    private readonly LiveRing _ring;
    private readonly EntityGate _gate;
    private readonly Admission _admission;
    private readonly ILogger _log;
    private int _open;
    private long _operations;

    public BatchRunner(
        HttpSettings settings, LiveRing ring, EntityGate gate, Admission admission, Meter meter, ILogger log)
    {
        _settings = settings;
        _ring = ring;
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
            ? Math.Clamp(_settings.MaxInFlight / batch.MaxOpen, batch.Concurrency, _admission.Batches.Limit)
            : _settings.Batch.Concurrency);

    /// <summary>How far a running batch may widen. Half of the node's limit is left to single requests.</summary>
    private int WidestBatch =>
        _settings.Batch.IsConcurrencyAuto ? Math.Min(_settings.Batch.MaxOperations, _settings.MaxInFlight / 2) : 0;

    /// <summary>The keys are not known yet, so no batch is refused while some keys may have prompt replicas.</summary>
    public bool TryRefuseUnparsed(HttpContext context, in EntityOptions common, ReadOnlySpan<byte> body)
    {
        var writes = _admission.Windows.Writes;
        var work = new Work(body.Length) { Ceiling = _admission.Batches };
        if (!work.IsLarge || common.Timeout > _settings.DefaultTimeout || writes.Main.WaitingCost == 0)
            return false;
        var quickest = new Target(common.Quorum with { From = Math.Max(common.Quorum.From, _ring.Nodes()) });
        // No JSON string can contain these bytes. A batch without them may only read, so it must be parsed.
        var hasPut = body.IndexOf("\"op\":\"put\""u8) >= 0 || body.IndexOf("\"op\": \"put\""u8) >= 0;
        return hasPut && writes.WaitOf(quickest) >= writes.PromptWait()
            && writes.Main.TryRefuse(Requester.Of(context).Client, work);
    }

    public Task<(BatchResult[] Results, ProblemDocument? Refusal)> RunAsync(
        HttpContext context, IReadOnlyList<BatchOperation> operations, BatchMemory memory, TimeSpan left,
        IResultSink? sink = null)
    {
        if (_ring.IsFollowerBehind(operations.Select(static one => one.Options.Key)))
            context.Response.Headers["Kv-Follower-Behind"] = "1";
        var windows = WindowsOf(operations);
        var isFull = windows.IsFullFor(operations.Sum(one => one.Work.Cost));
        var isPrompt = isFull && windows.PromptWait() is { Ticks: > 0 } promptWait
            ? operations.Index().ToLookup(one => windows.WaitOf(one.Item.Options.Target) < promptWait)
            : null;
        return isPrompt is { Count: 2 }
            ? RunPartsAsync(context, [[.. isPrompt[true]], [.. isPrompt[false]]], memory, left, sink)
            : RunWholeAsync(context, operations, memory, left, sink);
    }

    private WindowGroup WindowsOf(IReadOnlyList<BatchOperation> operations) =>
        operations.Any(one => one.Options.IsWrite) ? _admission.Windows.Writes : _admission.Windows.Reads;

    /// <summary>Admits one part after the other, so that keys with slow replicas cannot get the rest refused.</summary>
    private async Task<(BatchResult[] Results, ProblemDocument? Refusal)> RunPartsAsync(
        HttpContext context, (int Index, BatchOperation Item)[][] parts, BatchMemory memory, TimeSpan timeout,
        IResultSink? sink)
    {
        var began = _settings.TimeProvider.GetTimestamp();
        var all = new BatchResult[parts.Sum(part => part.Length)];
        foreach (var part in parts)
        {
            var left = timeout - _settings.TimeProvider.GetElapsedTime(began);
            var partSink = sink is null ? null : new PartSink(sink, part);
            var (results, refusal) = left > TimeSpan.Zero
                ? await RunWholeAsync(context, [.. part.Select(one => one.Item)], memory, left, partSink)
                : ([], BatchRun.NotStarted(part[0].Item.Options, _settings.RetryAfter));
            if (refusal is not null && part == parts[0])
                return ([], refusal);
            foreach (var (i, (index, operation)) in part.Index())
            {
                all[index] = refusal is null ? results[i] : Refuse(context, operation.Options, refusal.Detail);
                if (refusal is not null)
                    sink?.Add(index, all[index]);
            }

            sink?.Flush();
        }

        return (all, null);
    }

    private BatchResult Refuse(HttpContext context, in EntityOptions options, string reason)
    {
        var problem = Problems.Unavailable(reason, _settings.RetryAfter, options.IsWrite);
        var meter = Exchange.Of(context).Meter;
        meter.EndOperation(options.Operation, problem.Status, meter.BeginOperation());
        Interlocked.Increment(ref _operations);
        return BatchResult.Of(options.Key, problem);
    }

    private async Task<(BatchResult[] Results, ProblemDocument? Refusal)> RunWholeAsync(
        HttpContext context, IReadOnlyList<BatchOperation> operations, BatchMemory memory, TimeSpan left,
        IResultSink? sink)
    {
        var work = BatchTurn.WorkOf(operations, (int)PermitsOf(operations)) with { Ceiling = _admission.Batches };
        var turn = await WindowsOf(operations).EnterAsync(Requester.Of(context), work, left);
        if (turn.Refusal is { } refusal)
            return ([], Problems.Unavailable(refusal.Detail, _settings.RetryAfter, isWrite: true));

        using var batchTurn = new BatchTurn(_admission.Windows, turn, operations);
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
                Sink = sink,
                Concurrency = Math.Max(work.Requests, WidestBatch),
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

    /// <summary>Turns the positions in a part into those in the whole batch.</summary>
    private sealed class PartSink(IResultSink whole, (int Index, BatchOperation Item)[] part) : IResultSink
    {
        public void Add(int index, in BatchResult result) => whole.Add(part[index].Index, result);

        public void Flush() => whole.Flush();
    }
}
