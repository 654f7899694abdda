namespace KvMessages.Client;

/// <summary>
/// One request's part of a <see cref="MemoryBudget"/>. Each holder disposes it once, on any thread, and the last one
/// returns the bytes. Only one holder at a time may change its size.
/// </summary>
public sealed class MemoryLease : IDisposable
{
    /// <summary>The reason to give when a lease cannot grow. Peers recognize it, so it must not change.</summary>
    public const string Refusal = "the memory for requests in flight is used up (kv.memory.in-flight)";

    /// <summary>In <see cref="Lacked"/>: a replica had no memory to send the value.</summary>
    internal const long UnknownSize = -1;

    private readonly MemoryBudget _budget;
    private long _bytes;
    private int _holders = 1;

    internal MemoryLease(MemoryBudget budget) => _budget = budget;

    /// <summary>
    /// If the lease cannot grow, its request will wait for what it <see cref="Lacked"/> and start over. So that is no
    /// refusal yet, and it does not overtake the requests that wait already.
    /// </summary>
    internal bool CanWait { get; set; }

    /// <summary>The size to which the lease last failed to grow; 0 = it never has.</summary>
    internal long Lacked { get; set; }

    /// <inheritdoc cref="MemoryBudget.MaxUncharged"/>
    internal int MaxUncharged => _budget.MaxUncharged;

    /// <summary>Grows to at least this size. On false it is unchanged, and the request should be refused.</summary>
    public bool TryGrowTo(long bytes)
    {
        var yields = CanWait && _budget.IsShort && _bytes <= MemoryBudget.SmallLease && bytes > MemoryBudget.SmallLease;
        if (!yields && TryGrow(bytes, leavesRoom: CanWait))
            return true;
        Lacked = bytes;
        if (!CanWait)
            _budget.CountRefusal();
        return false;
    }

    /// <summary>Sets the size even beyond the budget, for a response that can no longer be refused.</summary>
    public void Resize(long bytes)
    {
        bytes = Math.Min(bytes, _budget.MaxLease);
        _budget.Resize(Interlocked.Exchange(ref _bytes, bytes), bytes);
    }

    /// <summary>Moves up to this many bytes to a new lease, which the caller must dispose.</summary>
    public MemoryLease Split(long bytes)
    {
        bytes = Math.Min(bytes, _bytes);
        _budget.Split(_bytes, bytes);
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

    /// <summary>The stored value did not fit, nothing was written, and the request can wait.</summary>
    internal bool MustRestart(ClientReply? reply) => reply is Unavailable && CanWait && Lacked != 0;

    /// <summary>Grows for a request whose turn has come. On false it goes on waiting.</summary>
    internal bool TryAdmit(long bytes) => TryGrow(bytes, leavesRoom: true);

    private bool TryGrow(long bytes, bool leavesRoom)
    {
        var (from, to) = (_bytes, Math.Min(bytes, _budget.MaxLease));
        if (to <= from)
            return true;
        if (!_budget.TryGrow(from, to, isSmall: bytes <= MemoryBudget.SmallLease, leavesRoom))
            return false;
        Interlocked.Add(ref _bytes, to - from);
        return true;
    }
}
