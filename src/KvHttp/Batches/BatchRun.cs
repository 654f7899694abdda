using System.Threading.Channels;
using Akka.Actor;
using KvHttp.Load;
using KvHttp.Logging;
using KvHttp.Requests;
using KvHttp.Responses;
using KvHttp.Settings;
using KvHttp.Store;
using KvHttp.Traffic;
using KvMessages.Client;
using Microsoft.Extensions.Logging;

namespace KvHttp.Batches;

/// <summary>
/// Runs the operations of one batch, each under the limits of an ordinary request. Those that can start at the same
/// time go to the front in one message, and so share a coordinator. One that ends makes room for the next.
/// </summary>
/// <param name="expiry">See <see cref="BatchExpiry"/>.</param>
internal sealed class BatchRun(
    HttpSettings settings, EntityGate gate, Exchange exchange, BatchMemory memory, long expiry, ILogger log)
    : IDisposable
{
    private readonly long _beganAt = settings.TimeProvider.GetTimestamp();
    private readonly List<ITimer> _timers = [];

    /// <summary>
    /// The operations that can go on, from any thread. Its reader continues in the pool: after the last reply it
    /// encodes megabytes, which must not hold up a peer's reader thread.
    /// </summary>
    private readonly Channel<Running> _woken = Channel.CreateUnbounded<Running>(new() { SingleReader = true });

    private List<BatchedRequest> _unsent = [];
    private BatchResult[] _results = [];
    private int _finished;

    /// <summary>The time in which operations may start: the timeout, less the wait for admission.</summary>
    public required TimeSpan TimeLeft { get; init; }

    /// <summary>One place for each operation that may run at once. The run returns them.</summary>
    public required Admission.Pass Pass { get; set; }

    public async Task<BatchResult[]> RunAsync(IReadOnlyList<BatchOperation> operations)
    {
        _results = new BatchResult[operations.Count];
        for (var begun = 0; ;)
        {
            for (; begun < operations.Count && begun - _finished < Pass.Places; begun++)
                Begin(new Running(begun, operations[begun], exchange.Meter.BeginOperation(), gate.Front, _woken));
            Send();
            if (_finished == operations.Count)
                return _results;
            // A slow key must not keep other batches from the places that this one no longer needs.
            Pass = Pass.Keep(operations.Count - _finished);
            await _woken.Reader.WaitToReadAsync();
            while (_woken.Reader.TryRead(out var running))
            {
                if (running.Request is null)
                    Start(running);
                else
                    Finish(running, ResultOf(running, running.Request));
            }
        }
    }

    public void Dispose()
    {
        Pass.Dispose();
        _timers.ForEach(timer => timer.Dispose());
    }

    private static void TimeOut(object? sent)
    {
        foreach (var (_, running) in (List<BatchedRequest>)sent!)
            running.Tell(ReceiveTimeout.Instance, ActorRefs.NoSender);
    }

    private TimeSpan LeftFor(Running running) =>
        TimeLeft - settings.TimeProvider.GetElapsedTime(_beganAt, running.BeganAt) - running.ValuePass.Waited;

    private void Begin(Running running)
    {
        if (running.Operation.Value.Length <= MemoryBudget.SmallValue)
            Start(running);
        else
            _ = AdmitValueAsync(running);
    }

    private async Task AdmitValueAsync(Running running)
    {
        try
        {
            var size = running.Operation.Value.Length;
            running.ValuePass = await gate.AdmitValueAsync(size, LeftFor(running), client: null);
        }
        catch (Exception error)
        {
            // Nobody awaits this task, and the run must not wait for the operation for ever.
            HttpLog.RequestFailed(log, "POST", exchange.Route!, error);
            running.ValuePass = new Admission.Pass { Refusal = "the node failed to admit the value: see its log" };
        }

        _woken.Writer.TryWrite(running);
    }

    private void Start(Running running)
    {
        var operation = running.Operation;
        if (WhySkipped(operation.Options, running.ValuePass.Refusal, LeftFor(running)) is { } problem)
        {
            Finish(running, BatchResult.Of(operation.Options.Key, problem));
            return;
        }

        var request = operation.Options.ToRequest(operation.Value, memory.LeaseFor(operation));
        running.Request = request = exchange.Span is { } span ? request with { Span = span } : request;
        if (gate.Enter(request) is { } ticket)
        {
            running.Ticket = ticket;
            _unsent.Add(new BatchedRequest(request, running));
        }
        else
        {
            Finish(running, BatchResult.Of(request.Key, gate.RefusalOf(request)));
        }
    }

    private void Send()
    {
        if (_unsent.Count == 0)
            return;
        // All operations of a batch have the same timeout.
        var patience = EntityGate.PatienceFor(_unsent[0].Request);
        _timers.Add(settings.TimeProvider.CreateTimer(TimeOut, _unsent, patience, Timeout.InfiniteTimeSpan));
        gate.Send(_unsent);
        _unsent = [];
    }

    private BatchResult ResultOf(Running running, ClientRequest request)
    {
        try
        {
            var reply = gate.Leave(request, running.Ticket, running.TakeOutcome());
            var result = BatchResult.Of(running.Operation, request, reply);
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

    private void Finish(Running running, BatchResult result)
    {
        _results[running.Index] = result;
        _finished++;
        running.Request?.Memory?.Dispose();
        running.ValuePass.Dispose();
        exchange.Meter.EndOperation(running.Operation.Options.Operation, result.Status, running.BeganAt);
    }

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

    /// <summary>An operation that has begun, and the actor reference that receives its reply.</summary>
    private sealed class Running(
        int index, BatchOperation operation, long beganAt, IActorRef front, ChannelWriter<Running> woken)
        : MinimalActorRef
    {
        private static readonly object Taken = new();

        private object? _outcome;

        public int Index => index;

        public BatchOperation Operation => operation;

        public long BeganAt => beganAt;

        public Admission.Pass ValuePass { get; set; }

        /// <summary>Null while a large value waits for its pass.</summary>
        public ClientRequest? Request { get; set; }

        public EntityGate.Ticket Ticket { get; set; }

        public override ActorPath Path => front.Path;

        public override IActorRefProvider Provider => ((IInternalActorRef)front).Provider;

        /// <summary>The first message. It is forgotten, since a value that the results drop is not charged.</summary>
        public object TakeOutcome() => Interlocked.Exchange(ref _outcome, Taken)!;

        protected override void TellInternal(object message, IActorRef? sender)
        {
            if (Interlocked.CompareExchange(ref _outcome, message, null) is null)
                woken.TryWrite(this);
        }
    }
}
