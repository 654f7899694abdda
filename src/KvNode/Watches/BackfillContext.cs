namespace KvNode.Watches;

/// <summary>What a <see cref="Backfill"/> needs of its stream.</summary>
internal sealed record BackfillContext(
    KeyPrefix Prefix, WatchSources Sources, DirtyKeys Keys, IWatchHost Host, WatchLimits Limits)
{
    public required Func<TimeSpan, bool> HasCome { get; init; }

    public required Action<ClientReply> CountFailure { get; init; }

    public required Action Charge { get; init; }

    public required RecentReads Recent { get; init; }

    /// <inheritdoc cref="ClientCopy.IsSaved"/>
    public required bool IsSaved { get; init; }

    /// <summary>Whether the rest of a page has to be fetched again later.</summary>
    public bool IsFull => Keys.FoundBytes >= Host.Allowance;

    /// <summary>Whether the next round is so short that a further page of the logs will probably fit.</summary>
    public bool HasRoomForPage => Keys.Found < Limits.Watch.MaxWaitingKeys && 2 * Keys.FoundBytes < Host.Allowance;

    /// <summary>Charges the keys at once, since many streams may share the page.</summary>
    public void Fetch(
        Dictionary<RingMember, ReplicaRequest> requests, Action<Dictionary<RingMember, ReplicaReply>> then) =>
        Host.Fetch(requests, replies =>
        {
            then(replies);
            Charge();
        });
}
