using KvHttp.Batches;

namespace KvHttp.Transactions;

/// <summary>
/// Admits a transaction as one unit, and counts each of its operations as a request. Its lane follows the limits of
/// plain requests, but not the other way round: transactions give way under overload, and their waits for each other
/// take nothing from anybody else.
/// </summary>
internal sealed class TransactionRunner(HttpSettings settings, EntityGate gate, Admission admission) : IBatchRunner
{
    /// <summary>The limit of plain requests, divided by this, is that of the lane.</summary>
    private const int Share = 4;

    /// <summary>A transaction with a key that so many unanswered ones write is part of a crowd.</summary>
    private const int Crowd = 4;

    private readonly BusyKeys _written = new();

    public async Task<(BatchResult[] Results, ProblemDocument? Refusal)> RunAsync(
        HttpContext context, IReadOnlyList<BatchOperation> operations, BatchMemory memory, TimeSpan left)
    {
        var exchange = Exchange.Of(context);
        var request = TransactionMessages.RequestOf(operations, left) with
        {
            MaxResultSize = settings.Batch.MaxResultSize,
            Memory = memory.Body,
            Span = exchange.Span,
        };
        var beganAt = operations.Select(_ => exchange.Meter.BeginOperation()).ToArray();
        var status = Problems.Internal.Status;
        try
        {
            var reply = await AskAsync(context, request);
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

    /// <summary>One for each ballot or read, and one for each 8 KiB, so that large PUTs keep room too.</summary>
    private static long PlacesOf(TransactionRequest request, int newBytes) => Math.Min(
        Lanes.FullTransaction,
        request.Operations.Sum(operation => operation.Writes ? 2 : 1) + (request.Writes ? 2 : 0)
            + newBytes / MemoryBudget.SmallValue);

    private async Task<ClientReply> AskAsync(HttpContext context, TransactionRequest request)
    {
        var lane = _written.Enter(request) < Crowd ? admission.Lanes.Transactions : admission.Lanes.Crowds;
        try
        {
            return await AskAsync(context, request, lane);
        }
        finally
        {
            foreach (var operation in request.Operations.Where(operation => operation.Writes))
                _written.Leave(operation.Key);
        }
    }

    private async Task<ClientReply> AskAsync(HttpContext context, TransactionRequest request, Lane lane)
    {
        var size = request.Operations.Sum(operation => operation.Value.Length);
        lane.Limit = Math.Max(Lanes.FullTransaction, gate.PresentLimit() / Share);
        using var pass = await admission.EnterAsync(new Cost(lane, PlacesOf(request, size)), request.Timeout, context);
        if (pass.Refusal is { } full)
            return new Unavailable(full, settings.RetryAfter);
        var left = pass.LeftOf(request.Timeout);
        using var valuePass = await gate.AdmitValueAsync(size, left, context);
        return (valuePass.Refusal ?? WhyTooLate(context)) is { } reason
            ? new Unavailable(reason, settings.RetryAfter)
            : await gate.AskAdmittedAsync(request with { Timeout = valuePass.LeftOf(left) });
    }

    /// <summary>A transaction that outlasted the drain would end with an unknown outcome.</summary>
    private string? WhyTooLate(HttpContext context) => Exchange.Of(context).IsDraining
        ? Admission.Stopping
        : BatchExpiry.WhyLate(BatchExpiry.In(context.Request.Headers)!.Value, settings.TimeProvider);
}
