namespace KvHttp.Batches;

/// <summary>Adds a batch's operations to the samples of the load, if any are being taken.</summary>
internal static class BatchLoad
{
    /// <param name="results">In the order of the operations.</param>
    public static void AddRun(HttpContext context, IReadOnlyList<BatchOperation> operations, BatchResult[] results)
    {
        var exchange = Exchange.Of(context);
        if (exchange.Meter.Load is { IsOpen: true } tap)
            tap.AddBatch(context, Describe(operations, results, isTransaction: exchange.Route is "/v0/transaction"));
    }

    /// <param name="status">The status of the answer to the whole batch.</param>
    public static void AddRefused(HttpContext context, IReadOnlyList<BatchOperation> operations, int status)
    {
        if (Exchange.Of(context).Meter.Load is { IsOpen: true } tap)
            tap.AddBatch(context, operations.Select(one => (one.Options.Key, one.Options.IsWrite, status, 0L, 0L)));
    }

    private static IEnumerable<(Key, bool, int, long, long)> Describe(
        IReadOnlyList<BatchOperation> operations, BatchResult[] results, bool isTransaction)
    {
        foreach (var (operation, result) in operations.Zip(results))
        {
            var (options, sent) = (operation.Options, operation.Value.Length);
            var cost = isTransaction ? Work.CostInTransaction(options.IsWrite, sent) : operation.Work.Cost;
            var bytes = (long)sent + (result.Entry?.Value.Length ?? 0);
            yield return (options.Key, options.IsWrite, result.Status, bytes, cost - Work.Unit - sent);
        }
    }
}
