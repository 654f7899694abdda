namespace KvHttp.Batches;

/// <summary>
/// One batch's part of the memory budget. Its puts are paid for with the body, so admitted batches cannot starve each
/// other's writes; its gets pay as their values arrive. A value that has arrived never waits for memory, since
/// batches with half of their results would wait for each other.
/// </summary>
internal sealed class BatchMemory(HttpSettings settings, MemoryBudget budget) : IDisposable
{
    private readonly MemoryLease _results = budget.Lease();

    /// <summary>A lease of its own, since results are sent while others still arrive.</summary>
    private readonly MemoryLease _escapes = budget.Lease();

    public MemoryLease Body { get; } = budget.Lease();

    /// <summary>The bytes of the values in the results.</summary>
    public long ResultSize { get; private set; }

    /// <summary>Null while the results may grow. The last value may exceed the limit, so one always fits.</summary>
    public ProblemDocument? WhyFull =>
        ResultSize < settings.Batch.MaxResultSize ? null : Problems.ResultsTooLarge(settings.Batch.MaxResultSize);

    /// <summary>Each coordinator needs a lease of its own: it may grow it, and may outlive the batch.</summary>
    public MemoryLease LeaseFor(BatchOperation operation) =>
        Body.Split((long)operation.Value.Length * operation.Options.Copies);

    /// <summary>Charges a value that was read, and its text, until the response is sent.</summary>
    /// <returns>Null, or why the value must be dropped.</returns>
    public ProblemDocument? AddResult(int size)
    {
        if (WhyFull is { } full)
            return full;
        var charge = 2 * (ResultSize + size);
        // A large value takes over the charge of its read, which is about to end.
        if (size > MemoryBudget.SmallValue)
            _results.Resize(charge);
        else if (!_results.TryGrowTo(charge))
            return Problems.Unavailable(MemoryLease.Refusal, settings.RetryAfter, isWrite: false);
        ResultSize += size;
        return null;
    }

    /// <summary>Charges a committed transaction's values, which cannot be dropped, even beyond the budget.</summary>
    public void KeepResults(long size)
    {
        _results.Resize(2 * size);
        ResultSize = size;
    }

    /// <summary>Charges the escapes of the result that is being sent, in place of those of an earlier one.</summary>
    public void KeepEscapes(long growth) => _escapes.Resize(growth);

    public void Dispose()
    {
        Body.Dispose();
        _results.Dispose();
        _escapes.Dispose();
    }
}
