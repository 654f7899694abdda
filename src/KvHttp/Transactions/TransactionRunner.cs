using KvHttp.Batches;

namespace KvHttp.Transactions;

/// <summary>Admits a transaction as one unit, and counts each of its operations as a request.</summary>
internal sealed class TransactionRunner(HttpSettings settings, EntityGate gate, FairWindows windows) : IBatchRunner
{
    public static TransactionRequest RequestOf(
        HttpContext context, IReadOnlyList<BatchOperation> operations, MemoryLease lease, TimeSpan left,
        HttpSettings settings) => TransactionMessages.RequestOf(operations, left) with
        {
            MaxResultSize = settings.Batch.MaxResultSize,
            Memory = lease,
            NotAfter = BatchExpiry.In(context.Request.Headers) is { } time and < long.MaxValue ? time : null,
            Span = Exchange.Of(context).Span,
            Trail = Exchange.Of(context).Trail.Ref,
        };

    public async Task<(BatchResult[] Results, ProblemDocument? Refusal)> RunAsync(
        HttpContext context, IReadOnlyList<BatchOperation> operations, BatchMemory memory, TimeSpan left,
        IResultSink? sink = null)
    {
        var exchange = Exchange.Of(context);
        var request = RequestOf(context, operations, memory.Body, left, settings);
        var beganAt = operations.Select(_ => exchange.Meter.BeginOperation()).ToArray();
        var status = Problems.Internal.Status;
        try
        {
            var reply = await windows.RunAsync(request, Requester.Of(context), admitted => AskAsync(context, admitted));
            var refusal = reply is Committed ? null : TransactionMessages.ProblemOf(request, reply);
            var results = reply is Committed committed ? TransactionMessages.ResultsOf(request, committed) : [];
            memory.KeepResults(results.Sum(result => (long)(result.Entry?.Value.Length ?? 0)));
            status = refusal?.Status ?? 200;
            return (results, refusal);
        }
        finally
        {
            for (var i = 0; i < operations.Count; i++)
                exchange.Meter.EndOperation(operations[i].Options.Operation, status, beganAt[i]);
        }
    }

    private ValueTask<ClientReply> AskAsync(HttpContext context, ClientRequest request) =>
        WhyTooLate(context) is { } reason ? new(new Unavailable(reason, settings.RetryAfter)) : gate.AskAsync(request);

    /// <summary>A transaction that outlived the drain would end with an unknown outcome.</summary>
    private string? WhyTooLate(HttpContext context) => Exchange.Of(context).IsDraining
        ? Admission.Stopping
        : BatchExpiry.WhyLate(BatchExpiry.In(context.Request.Headers)!.Value, settings.TimeProvider.GetUtcNow());
}
