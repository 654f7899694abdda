namespace KvHttp.Batches;

/// <summary>Admits and runs the operations that a <see cref="BatchRoute"/> has checked.</summary>
internal interface IBatchRunner
{
    /// <summary>May refuse a large body before it is parsed, so that the refusal wastes less.</summary>
    bool TryRefuseUnparsed(HttpContext context, in EntityOptions common, ReadOnlySpan<byte> body) => false;

    /// <param name="context">Its <see cref="BatchExpiry"/> has been checked.</param>
    /// <param name="left">What reading the body has left of the timeout.</param>
    /// <param name="sink">Gets the results early, unless they end together as those of a transaction do.</param>
    /// <returns>A result for each operation, or the one problem that answers all.</returns>
    Task<(BatchResult[] Results, ProblemDocument? Refusal)> RunAsync(
        HttpContext context, IReadOnlyList<BatchOperation> operations, BatchMemory memory, TimeSpan left,
        IResultSink? sink = null);
}
