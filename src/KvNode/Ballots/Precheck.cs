using KvMessages;
using KvMessages.Client;

namespace KvNode.Ballots;

/// <summary>
/// The quorum read before a ballot. It refuses a request without a commit and without delaying other writers, but
/// costs one that applies a round trip.
/// </summary>
internal static class Precheck
{
    /// <param name="now">The time by which expiry is judged, in milliseconds since the Unix epoch.</param>
    public static bool IsNeeded(ClientRequest request, LocalCopy copy, long now)
    {
        // A ballot could only lift the intent, and would delay its transaction.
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
/// <param name="IsInStep">The node gets the key's writes, and knows of none that it lacks.</param>
internal readonly record struct LocalCopy(Entry? Entry, bool IsInStep);
