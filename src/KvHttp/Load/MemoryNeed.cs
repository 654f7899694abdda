namespace KvHttp.Load;

/// <summary>The memory that a request needs before it may go on.</summary>
/// <param name="Bytes">The size to which <paramref name="Lease"/> must grow.</param>
/// <param name="Unread">Bytes of a body that may lie in the kernel's buffers while the request waits.</param>
internal readonly record struct MemoryNeed(MemoryUse Use, MemoryLease Lease, long Bytes, long Unread = 0)
{
    public bool IsLarge => Bytes > MemoryBudget.SmallLease;
}

/// <summary>The uses take turns, so that a single request does not queue behind hundreds of a batch.</summary>
internal enum MemoryUse
{
    Body,
    StoredValue,
    BatchValue,
    WokenPoll,
    Scan,
}

/// <summary>How a wait for memory has ended.</summary>
/// <param name="Refusal">Null = the lease has grown.</param>
internal readonly record struct Pass(string? Refusal, TimeSpan Waited = default)
{
    public TimeSpan LeftOf(TimeSpan timeout) => Turn.LeftOf(timeout, Waited);
}
