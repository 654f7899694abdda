using KvNode.Peers.Breaker;

namespace KvNode.Requests;

/// <summary>Counts the end of a replica request in its peer's <see cref="PeerCounters"/>.</summary>
internal static class AskOutcomes
{
    public const string NoAnswer = "no answer by the deadline";

    public static void CountReply(AskArguments ask, ReplicaReply reply)
    {
        if (ask.Bytes > OutcomeRules.LargeValue || reply is Held { Entry.Value.Length: > OutcomeRules.LargeValue }
            or ReplicaFailed { Kind: FailureKind.OutOfMemory })
            ask.Replication?.Outcomes.NoteHeavyLoad();
        if (reply is not (NotAsked or OtherRing))
            BackgroundOf(ask)?.Add(reply);
        if (reply is ReplicaFailed { Kind: FailureKind.Unspecified } failed)
            CounterOf(ask)?.AddFailure(ask.Request.Key, failed.Reason);
        else if (reply is not (ReplicaFailed or NotAsked or OtherRing))
            CounterOf(ask)?.AddSuccess();
    }

    /// <summary>Tells the peer's circuit breaker too.</summary>
    public static void CountTimeout(AskArguments ask, PendingRequest open, Replication replication)
    {
        var settings = replication.Settings;
        ask.Peer.TimedOut(open, settings.SlowAfter);
        BackgroundOf(ask)?.AddFailure(NoAnswer);
        if (ask.Bytes > OutcomeRules.LargeValue)
            replication.Outcomes.NoteHeavyLoad();
        else if (ask.Client is { } client && OutcomeRules.HasUsualTime(client, settings.Deadline)
            && replication.Time.GetElapsedTime(open.StartedAt) >= settings.SlowAfter)
            CounterOf(ask)?.AddFailure(ask.Request.Key, NoAnswer);
    }

    private static BackgroundCounter? BackgroundOf(AskArguments ask) => ask.Request switch
    {
        ScanPage => ask.Peer.Counters[BackgroundWork.Listings],
        ReadChanges => ask.Peer.Counters[BackgroundWork.Watches],
        _ => null,
    };

    /// <summary>Null for background work, and for a promise, which waits for other clients of its key.</summary>
    private static OutcomeCounter? CounterOf(AskArguments ask) => ask.Client is null ? null : ask.Request switch
    {
        ReadReplica => ask.Peer.Counters.Reads,
        PrepareReplica => null,
        _ => ask.Peer.Counters.Writes,
    };
}
