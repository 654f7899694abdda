using System.Threading.Channels;
using KvHttp.Logging;
using KvPlatform.Loops;

namespace KvHttp.Batches;

/// <summary>
/// Runs the operations of one batch, as many at once as its turn allows. Those that start
/// together go to the front in one message, and so share a coordinator. One that ends makes room for the next.
/// While the node has room, none waits for that: on a slow link, a late wave would start after the timeout.
/// </summary>
/// <param name="expiry">See <see cref="BatchExpiry"/>.</param>
internal sealed class BatchRun(
    HttpSettings settings, EntityGate gate, Admission admission, Exchange exchange, BatchMemory memory, long expiry,
    ILogger log) : IDisposable
{
    private readonly long _beganAt = settings.TimeProvider.GetTimestamp();
    private readonly List<ITimer> _timers = [];

    /// <summary>
    /// The operations that can go on, from any thread. Its reader continues in the pool, or, if the batch has begun on
    /// a loop, changes threads by itself.
    /// </summary>
    private readonly Channel<RunningOperation> _woken = Channel.CreateUnbounded<RunningOperation>(
        new() { SingleReader = true, AllowSynchronousContinuations = Loop.Current is not null });

    /// <summary>Where the batch has begun; null = in the pool.</summary>
    private readonly Loop? _loop = Loop.Current;

    /// <summary>The bytes of the values that the operations have found.</summary>
    private long _found;

    private List<BatchedRequest> _unsent = [];
    private BatchResult[] _results = [];
    private ReadWindow _reads = new(settings.Batch.Concurrency, settings.Batch.MaxResultSize);
    private int _finished;
    private bool _holdsValues;

    /// <summary>The time in which operations may start: the timeout, less the wait for admission.</summary>
    public required TimeSpan TimeLeft { get; init; }

    /// <summary>The most operations that may run at once, however much room the node has.</summary>
    public required int Concurrency { get; init; }

    public required BatchTurn Turn { get; init; }

    public required IResultSink? Sink { get; init; }

    /// <summary>A small batch can find megabytes, and no loop may encode those.</summary>
    private bool HasLargeResults => _found > MemoryBudget.SmallLease;

    public static ProblemDocument NotStarted(in EntityOptions options, TimeSpan retryAfter) => Problems.Unavailable(
        $"the operation did not start within the timeout of {(long)options.Timeout.TotalMilliseconds} ms",
        retryAfter, options.IsWrite);

    public async Task<BatchResult[]> RunAsync(IReadOnlyList<BatchOperation> operations)
    {
        _results = new BatchResult[operations.Count];
        _holdsValues = operations.Any(operation => !operation.Options.IsWrite)
            || operations.Sum(operation => (long)operation.Value.Length) > MemoryBudget.SmallLease;
        for (var begun = 0; ;)
        {
            for (; begun < operations.Count && TryMakeRoom(operations[begun], begun - _finished); begun++)
                Begin(new(begun, operations[begun], exchange.Meter.BeginOperation(), gate.Front, _woken));
            Send();
            if (_finished == operations.Count)
                return _results;
            if (!_woken.Reader.TryPeek(out _))
                Sink?.Flush();
            await _woken.Reader.WaitToReadAsync();
            // The replier's stack is no place to go on. On the loop, the other replies of this turn gather first.
            if (_loop is not null)
                await new ThreadSwitch(HasLargeResults ? null : _loop);
            while (_woken.Reader.TryRead(out var running))
            {
                if (running.Request is null)
                    Start(running);
                else
                    TakeReply(running, running.Request);
            }

            Turn.Trim();
            if (HasLargeResults)
                await Loop.Leave();
        }
    }

    public void Dispose() => _timers.ForEach(timer => timer.Dispose());

    private static void TimeOut(object? sent)
    {
        foreach (var (_, running) in (List<BatchedRequest>)sent!)
            running.Tell(ReceiveTimeout.Instance, ActorRefs.NoSender);
    }

    private TimeSpan LeftFor(RunningOperation running) => TimeLeft
        - settings.TimeProvider.GetElapsedTime(_beganAt, running.BeganAt) - running.Spent - running.ValuePass.Waited;

    private bool TryMakeRoom(BatchOperation operation, int running) =>
        (operation.Options.IsWrite || _reads.IsOpen) && running < Concurrency && Turn.TryBegin(operation);

    private void Begin(RunningOperation running)
    {
        if (!running.Operation.Options.IsWrite)
            _reads = _reads.Begin();
        Start(running);
    }

    /// <summary>The stored value did not fit. As a single request does, it waits for the memory.</summary>
    private void Restart(RunningOperation failed, MemoryLease lease)
    {
        var bytes = lease.Lacked == MemoryLease.UnknownSize ? 2L * settings.MaxValueSize : lease.Lacked;
        lease.Dispose();
        var running = failed.Again(settings.TimeProvider.GetElapsedTime(failed.BeganAt));
        running.Lease = admission.Memory.Lease();
        var need = new MemoryNeed(MemoryUse.BatchValue, running.Lease, bytes);
        // Batches that hold values may be waiting for each other, so they give up before single requests do.
        var left = LeftFor(running);
        var brief = running.Operation.Options.Timeout / 4;
        var wait = _holdsValues && brief < left ? brief : left;
        // Admission waits for half of what it is given.
        _ = AdmitAsync(running, need, 2 * wait);
    }

    private async Task AdmitAsync(RunningOperation running, MemoryNeed need, TimeSpan timeout)
    {
        try
        {
            var from = new Requester("") { Trail = exchange.Trail };
            running.ValuePass = await admission.Room.EnterAsync(need, from, timeout);
        }
        catch (Exception error)
        {
            // Nobody awaits this task, and the run must not wait for the operation for ever.
            LogFailure(error);
            running.ValuePass = new Pass("the node failed to admit the value: see its log");
        }

        _woken.Writer.TryWrite(running);
    }

    private void Start(RunningOperation running)
    {
        var operation = running.Operation;
        var now = settings.TimeProvider.GetUtcNow();
        if (WhySkipped(operation.Options, running.ValuePass.Refusal, LeftFor(running), now) is { } problem)
        {
            Finish(running, BatchResult.Of(operation.Options.Key, problem));
            return;
        }

        var lease = running.Lease ??= memory.LeaseFor(operation);
        // An operation must not wait for more memory while it holds a large value.
        lease.CanWait = operation.Value.Length <= MemoryBudget.SmallValue && running.Restarts < EntityRoute.Restarts;
        var options = operation.Options with { NotAfter = NotAfter(now + operation.Options.Timeout) };
        var request = options.ToRequest(operation.Value, lease, exchange.Trail.Ref);
        running.Request = request = exchange.Span is { } span ? request with { Span = span } : request;
        running.Departure = Turn.Depart(operation, request);
        _unsent.Add(new BatchedRequest(request, running));
    }

    /// <summary>When the client gives up, or this run reports an unknown outcome, whichever is first.</summary>
    private long NotAfter(DateTimeOffset timesOutAt) =>
        Math.Min(expiry, (timesOutAt + EntityGate.Grace).ToUnixTimeMilliseconds());

    private void Send()
    {
        if (_unsent.Count == 0)
            return;
        // All operations of a batch have the same timeout.
        var timeout = EntityGate.TimeoutFor(_unsent[0].Request);
        _timers.Add(settings.TimeProvider.CreateTimer(TimeOut, _unsent, timeout, Timeout.InfiniteTimeSpan));
        gate.Send(_unsent);
        _unsent = [];
    }

    private void TakeReply(RunningOperation running, ClientRequest request)
    {
        if (ResultOf(running, request) is { } result)
            Finish(running, result);
        else
            Restart(running, request.Memory!);
    }

    /// <returns>Null if the operation must start over.</returns>
    private BatchResult? ResultOf(RunningOperation running, ClientRequest request)
    {
        try
        {
            var outcome = running.TakeOutcome();
            Turn.Answer(request, running.Departure, outcome as ClientReply);
            var reply = gate.ReplyOf(request, outcome);
            if (request.Memory!.MustRestart(reply))
                return request is GetEntity && memory.WhyFull is { } full ? BatchResult.Of(request.Key, full) : null;
            if (request is GetEntity && reply is Found or NotFound)
                _reads = _reads.Learn((reply as Found)?.Entry.Value.Length ?? 0);
            var result = BatchResult.Of(running.Operation, request, reply);
            return result.Entry is { } entry && memory.AddResult(entry.Value.Length) is { } noRoom
                ? BatchResult.Of(request.Key, noRoom)
                : result;
        }
        catch (Exception error)
        {
            // The client still needs the results of the other operations.
            LogFailure(error);
            return BatchResult.Of(request.Key, Problems.Internal);
        }
    }

    private void LogFailure(Exception error) =>
        HttpLog.RequestFailed(log, exchange.Context.Request.Method, exchange.Route!, error);

    private void Finish(RunningOperation running, BatchResult result)
    {
        _results[running.Index] = result;
        _found += result.Entry?.Value.Length ?? 0;
        Sink?.Add(running.Index, result);
        _finished++;
        Turn.End(running.Operation);
        if (!running.Operation.Options.IsWrite)
            _reads = _reads.End();
        running.Lease?.Dispose();
        exchange.Meter.EndOperation(running.Operation.Options.Operation, result.Status, running.BeganAt);
    }

    private ProblemDocument? WhySkipped(in EntityOptions options, string? refusal, TimeSpan left, DateTimeOffset now)
    {
        var isWrite = options.Operation != Operation.Get;
        if (refusal is not null)
            return Problems.Unavailable(refusal, settings.RetryAfter, isWrite);
        // A batch that outlived the drain would lose the results of all its operations.
        if (exchange.IsDraining)
            return Problems.Unavailable(Admission.Stopping, settings.RetryAfter, isWrite);
        if (BatchExpiry.WhyLate(expiry, now) is { } late)
            return Problems.Unavailable(late, settings.RetryAfter, isWrite);
        if (left > TimeSpan.Zero)
            return isWrite ? null : memory.WhyFull;
        return NotStarted(options, settings.RetryAfter);
    }
}
