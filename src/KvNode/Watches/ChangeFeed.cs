namespace KvNode.Watches;

/// <summary>How far this node has read one member's change log. One poll is open at a time.</summary>
internal sealed class ChangeFeed(RingMember member)
{
    private long _polledAt;
    private int _subscribers;

    public RingMember Member => member;

    public ChangeCursor Cursor { get; private set; }

    /// <summary>The cursor before the last page.</summary>
    public ChangeCursor PageStart { get; private set; }

    /// <summary>While this number stays the same, no change has been missed.</summary>
    public int Gaps { get; private set; }

    /// <summary>Why the last poll failed; null = it did not. The cursor outlasts a failure.</summary>
    public string? Fault { get; private set; }

    public bool HasSubscribers => _subscribers > 0;

    public bool IsPolling { get; private set; }

    /// <summary>The number of the last poll; 0 = none since the feed was idle.</summary>
    public long Polled { get; private set; }

    /// <summary>The number of the last poll that did not fail.</summary>
    public long Answered { get; private set; }

    /// <summary>The number of the last poll that reached the log's end.</summary>
    public long CaughtUp { get; private set; }

    /// <summary>The ring's time when that poll began.</summary>
    public long CaughtUpAt { get; private set; }

    /// <summary>An idle feed starts afresh: no watch needs the changes since, and its fault may be long over.</summary>
    public void Subscribe()
    {
        if (!HasSubscribers && !IsPolling)
            (Cursor, Fault, Polled) = (default, null, 0);
        _subscribers++;
    }

    public void Unsubscribe() => _subscribers--;

    public void Begin(long poll, long ringTime) => (Polled, _polledAt, IsPolling) = (poll, ringTime, true);

    /// <returns>Whether this concerns every watch: there is a gap, or the member is back.</returns>
    public bool Take(Changes page)
    {
        var isNews = page.IsGap || Fault is not null;
        (PageStart, Cursor) = (Cursor, page.Next);
        (Answered, Fault, IsPolling) = (Polled, null, false);
        if (page.IsGap)
            Gaps++;
        if (!page.HasMore)
            (CaughtUp, CaughtUpAt) = (Polled, _polledAt);
        return isNews;
    }

    /// <returns>Whether the member was up until now.</returns>
    public bool Fail(ReplicaFailed failure)
    {
        var isNews = Fault is null;
        IsPolling = false;
        Fault = failure.Kind == FailureKind.UnknownMessage
            ? "runs an earlier release, which cannot report changes; upgrade it"
            : failure.Reason;
        return isNews;
    }
}
