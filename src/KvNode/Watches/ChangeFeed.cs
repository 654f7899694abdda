namespace KvNode.Watches;

/// <summary>How far this node has read one member's change log. Only the reply to the last poll counts.</summary>
internal sealed class ChangeFeed(RingMember member)
{
    private long _polledAt;
    private int _subscribers;

    /// <summary>The last poll found nothing, and the member can hold one. A busy log is not waited for.</summary>
    private bool _isQuiet;

    private bool _wasHeld;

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

    /// <summary>The member may keep the open poll until it has a change.</summary>
    public bool IsHeld { get; private set; }

    /// <summary>A watch has subscribed since the last poll began, and needs the answer to another.</summary>
    public bool IsAwaited { get; private set; }

    /// <summary>
    /// A prompt poll has found nothing, so a held one may follow at once. After a held one, the next waits for the
    /// interval in any case, which limits their rate.
    /// </summary>
    public bool MayHoldNow => _isQuiet && !_wasHeld && !IsAwaited;

    /// <summary>The number of the last poll; 0 = none since the feed was idle.</summary>
    public long Polled { get; private set; }

    /// <summary>The number of the last poll that did not fail.</summary>
    public long Answered { get; private set; }

    /// <summary>The number of the last poll that reached the log's end.</summary>
    public long CaughtUp { get; private set; }

    /// <summary>A time of the ring before that poll read the log.</summary>
    public long CaughtUpAt { get; private set; }

    /// <summary>An idle feed starts afresh: no watch needs the changes since, and its fault may be long over.</summary>
    public void Subscribe()
    {
        if (!HasSubscribers && !IsPolling)
            (Cursor, Fault, Polled) = (default, null, 0);
        _subscribers++;
        IsAwaited = true;
    }

    public void Unsubscribe() => _subscribers--;

    /// <summary>Takes the place of a poll that is held.</summary>
    public void Begin(long poll, long ringTime, bool isHurried)
    {
        IsHeld = _isQuiet && !IsAwaited && !isHurried;
        Polled = poll;
        _polledAt = ringTime;
        IsPolling = true;
        IsAwaited = false;
        _isQuiet = false;
    }

    /// <returns>Whether this concerns every watch: there is a gap, or the member is back.</returns>
    public bool Take(Changes page)
    {
        var isNews = page.IsGap || Fault is not null;
        PageStart = Cursor;
        Cursor = page.Next;
        Answered = Polled;
        Fault = null;
        IsPolling = false;
        (_wasHeld, IsHeld) = (IsHeld, false);
        // A feed's first poll has no cursor, so its gap says nothing about the log.
        _isQuiet = page is { Entries.Count: 0, HasMore: false } && (!page.IsGap || PageStart == default);
        if (page.IsGap)
            Gaps++;
        if (!page.HasMore)
            (CaughtUp, CaughtUpAt) = (Polled, _polledAt + (long)page.HeldFor.TotalMilliseconds);
        return isNews;
    }

    /// <returns>Whether the member was up until now.</returns>
    public bool Fail(ReplicaFailed failure)
    {
        // A new ring ends all held polls, and says nothing against their members.
        var isRepeated = IsHeld && failure.Kind == FailureKind.RingChanged;
        IsPolling = false;
        IsHeld = false;
        if (isRepeated)
            return false;
        var isNews = Fault is null;
        Fault = failure.Reason;
        return isNews;
    }
}
