namespace KvMessages.Client;

/// <summary>
/// Adds to a counter: a signed 64-bit number in decimal text, which is 0 while the key has no value. It uses the ring's
/// default quorum, and takes no <see cref="ClientRequest.Condition"/>.
/// </summary>
internal sealed record AddEntity(Key Key, Quorum Quorum, TimeSpan Timeout, long By)
    : ClientRequest(Key, Quorum, Timeout)
{
    /// <summary>Milliseconds to live, if this request creates the counter; null = forever.</summary>
    public long? TimeToLive { get; init; }

    public CounterBounds? Bounds { get; init; }
}

/// <param name="Value">The counter right after this increment.</param>
/// <param name="Tag">Null if a later increment went into the same entry, so that this value was never stored.</param>
internal sealed record Added(long Value, Version? Tag, int Acks, int From) : ClientReply(Acks, From)
{
    /// <summary>The counter's <see cref="Entry.ExpiresAt"/>.</summary>
    public long? ExpiresAt { get; init; }
}

/// <summary>The increment was not applied, and never will be.</summary>
internal sealed record NotAdded(AddRefusal Reason, int Acks, int From) : ClientReply(Acks, From)
{
    /// <summary>The counter that the increment has found, unless that is no number.</summary>
    public long Value { get; init; }
}

internal enum AddRefusal
{
    NotANumber,
    Overflow,
    OutOfBounds,
}
