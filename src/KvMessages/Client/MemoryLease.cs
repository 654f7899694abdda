namespace KvMessages.Client;

/// <summary>
/// One request's part of a <see cref="MemoryBudget"/>. Each holder disposes it once, on any thread, and the last one
/// returns the bytes. Only one holder at a time may change its size.
/// </summary>
public sealed class MemoryLease : IDisposable
{
    /// <summary>The reason to give when a lease cannot grow. Peers recognize it, so it must not change.</summary>
    public const string Refusal = "the memory for requests in flight is used up (kv.memory.in-flight)";

    private readonly MemoryBudget _budget;
    private long _bytes;
    private int _holders = 1;

    internal MemoryLease(MemoryBudget budget) => _budget = budget;

    /// <summary>Grows to at least this size. On false it is unchanged, and the request should be refused.</summary>
    public bool TryGrowTo(long bytes)
    {
        var more = Math.Min(bytes, _budget.MaxLease) - _bytes;
        if (more <= 0)
            return true;
        if (!_budget.TryAdd(more, isSmall: bytes <= MemoryBudget.SmallLease))
            return false;
        Interlocked.Add(ref _bytes, more);
        return true;
    }

    /// <summary>Sets the size even beyond the budget, for a response that can no longer be refused.</summary>
    public void Resize(long bytes)
    {
        bytes = Math.Min(bytes, _budget.MaxLease);
        _budget.Add(bytes - Interlocked.Exchange(ref _bytes, bytes));
    }

    /// <summary>Moves up to so many bytes to a new lease, which the caller must dispose.</summary>
    public MemoryLease Split(long bytes)
    {
        bytes = Math.Min(bytes, _bytes);
        Interlocked.Add(ref _bytes, -bytes);
        return new MemoryLease(_budget) { _bytes = bytes };
    }

    /// <summary>Adds a holder, such as a coordinator that outlives the response.</summary>
    public MemoryLease Share()
    {
        Interlocked.Increment(ref _holders);
        return this;
    }

    public void Dispose()
    {
        if (Interlocked.Decrement(ref _holders) == 0 && _bytes != 0)
            Resize(0);
    }
}
