namespace KvHttp.Load;

/// <summary>What a request needs before it may go on. It gets all of it or nothing.</summary>
/// <param name="Bytes">The size to which <paramref name="Lease"/> must grow.</param>
internal readonly record struct Cost(Lane Lane, long Permits = 0, MemoryLease? Lease = null, long Bytes = 0)
{
    /// <summary>Bytes of a body that may lie in the kernel's buffers while the request waits.</summary>
    public long Unread { get; init; }

    /// <summary>The response has begun, and holds memory that returns only if it goes on.</summary>
    public bool IsUnderway { get; init; }

    public bool IsLarge => Bytes > MemoryBudget.SmallLease;

    public Shortage Take()
    {
        if (!Lane.TryTake(Permits))
            return Shortage.Permits;
        if (Lease?.TryAdmit(Bytes) != false)
            return Shortage.None;
        Lane.Return(Permits);
        return Shortage.Memory;
    }
}

internal enum Shortage
{
    None,
    Permits,
    Memory,
}
