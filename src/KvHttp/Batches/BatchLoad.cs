namespace KvHttp.Batches;

/// <summary>Adds a batch's operations to the samples of the load, if any are being taken.</summary>
internal static class BatchLoad
{
    /// <param name="results">In the order of the operations.</param>
    public static void AddRun(HttpContext context, IReadOnlyList<BatchOperation> operations, BatchResult[] results)
    {
        if (Exchange.Of(context).Meter.Load is not { IsOpen: true } tap)
            return;
        tap.AddBatch(context, operations.Zip(results, static (operation, result) => (
            operation.Options.Key, operation.Options.IsWrite, result.Status,
            (long)operation.Value.Length + (result.Entry?.Value.Length ?? 0))));
    }

    /// <param name="status">The status of the answer to the whole batch.</param>
    public static void AddRefused(HttpContext context, IReadOnlyList<BatchOperation> operations, int status)
    {
        if (Exchange.Of(context).Meter.Load is { IsOpen: true } tap)
            tap.AddBatch(context, operations.Select(one => (one.Options.Key, one.Options.IsWrite, status, 0L)));
    }
}
