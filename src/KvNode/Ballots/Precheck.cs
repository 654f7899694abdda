namespace KvNode.Ballots;

/// <summary>
/// The quorum read before a ballot. It can refuse a request without a journal commit, and without delaying other
/// writers. The price is one more round trip for a request that succeeds.
/// </summary>
internal static class Precheck
{
    /// <param name="now">The time by which expiry is judged, in milliseconds since the Unix epoch.</param>
    public static bool IsNeeded(ClientRequest request, LocalCopy copy, long now)
    {
        // A ballot could only lift the entry with its intent, and would delay the intent's transaction.
        if (copy.Entry?.Intent is not null)
            return request.NeedsBallot;
        var live = copy.Entry?.IsLiveAt(now) == true ? copy.Entry : null;
        if (request.Condition is not { } condition)
            return request is AddEntity add && Counter.Refusal(Counter.Read(live), add) is not null;
        // This node may have missed the renewal of a lease.
        var hasExpired = live is null && copy.Entry is { IsTombstone: false };
        return !copy.IsInStep || hasExpired || !condition.Holds(live?.Tag);
    }

    /// <param name="read"><see cref="Found"/> or <see cref="NotFound"/>.</param>
    /// <returns>Null if the request needs a ballot.</returns>
    public static ClientReply? Refusal(ClientRequest request, ClientReply read)
    {
        var live = (read as Found)?.Entry;
        if (Counter.ReplyIfRefused(Counter.Read(live), request, read) is { } refusal)
            return refusal;
        return request.Condition?.Holds(live?.Tag) == false
            ? new ConditionFailed(live?.Tag, read.Acks, read.From)
            : null;
    }
}

/// <summary>What this node has of a key; the default if it knows nothing.</summary>
/// <param name="IsInStep">The copy is probably current: this node is an owner, waits for no refill of the key, and has
/// not promised it to another node's ballot.</param>
internal readonly record struct LocalCopy(Entry? Entry, bool IsInStep)
{
    /// <summary>This node would be in step, but only its disk can tell what it has.</summary>
    public static LocalCopy OnDisk { get; } = new() { IsOnDisk = true };

    public bool IsOnDisk { get; private init; }
}
