namespace KvMessages.Client;

/// <summary>
/// Writes a key's value again with another expiry. The entry gets a new tag: a tag stands for one value and one expiry,
/// and it is how a ballot knows whether its write was applied. A key without a value fails the condition.
/// </summary>
internal sealed record ExpireEntity : ClientRequest
{
    /// <param name="ifMatch">Must not hold for a key without a value; null = any value.</param>
    public ExpireEntity(Key key, Quorum quorum, TimeSpan timeout, Condition? ifMatch = null)
        : base(key, quorum, timeout) => Condition = ifMatch ?? Condition.Present;

    /// <summary>Milliseconds to live from the write on; null = forever.</summary>
    public long? TimeToLive { get; init; }

    /// <param name="live">The value for which a ballot has checked the condition.</param>
    public PutEntity ToPut(Entry live) => new(Key, Quorum, Timeout, live.Value, null) { TimeToLive = TimeToLive };
}
