namespace KvNode.Watches;

/// <summary>The feeds of all members, which a node's watches share while the keys keep their owners.</summary>
internal sealed class ChangeFeeds(HashRing ring, Quorum quorum)
{
    private long _hurriedAt;

    public HashRing Ring => ring;

    public Quorum Quorum => quorum;

    public IReadOnlyList<ChangeFeed> All { get; } = [.. ring.Members.Select(member => new ChangeFeed(member))];

    /// <summary>The polls so far. One with a higher number begins after now.</summary>
    public long Polls { get; private set; }

    /// <summary>Has each feed with subscribers polled once more without waiting for the interval or a change.</summary>
    public void Hurry() => _hurriedAt = Polls;

    public bool IsPollDue(ChangeFeed feed, bool hasIntervalPassed)
    {
        if (!feed.HasSubscribers)
            return false;
        if (feed.IsPolling)
            return feed.IsHeld && (IsHurried(feed) || (hasIntervalPassed && feed.IsAwaited));
        var isBehind = feed.Fault is null && feed.CaughtUp < feed.Polled;
        return hasIntervalPassed || isBehind || feed.MayHoldNow || IsHurried(feed);
    }

    public void BeginPoll(ChangeFeed feed, long ringTime) => feed.Begin(++Polls, ringTime, IsHurried(feed));

    public bool Owns(int node, Key key)
    {
        foreach (var owner in ring.Owners(key.Partition, quorum.From).AsSpan())
        {
            if (owner.Ordinal == node)
                return true;
        }

        return false;
    }

    private bool IsHurried(ChangeFeed feed) => feed.Polled <= _hurriedAt;
}
