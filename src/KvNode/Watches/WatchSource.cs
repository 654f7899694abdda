namespace KvNode.Watches;

/// <summary>
/// What one watch knows of one member's entries. An entry is <em>known</em> if the client has it or a newer one, or
/// its report is on the way: in the member's log, in the <see cref="Backlog"/>, or among the watch's keys.
/// </summary>
/// <param name="resumesFrom">The member's cursor in the client's token.</param>
internal sealed class WatchSource(ChangeFeed feed, ChangeCursor? resumesFrom)
{
    public const string Gap = "gap in the change log";

    private static readonly Version AboveAll = new(ulong.MaxValue);

    private ChangeCursor? _resumesFrom = resumesFrom;
    private ulong? _log = resumesFrom?.Log;
    private int _gaps = feed.Gaps;

    /// <summary>The part of the log whose keys wait for the next round.</summary>
    private LogSpan? _waiting;

    public ChangeFeed Feed => feed;

    public int Node => feed.Member.Ordinal;

    /// <summary>Every entry that the member commits with a lower version is known.</summary>
    public Version KnownBelow { get; private set; }

    /// <summary>What <see cref="KnownBelow"/> becomes if the running listing succeeds.</summary>
    public Version ListedBelow { get; private set; }

    /// <summary>The part of the log that the shared feed has passed, and the stream has yet to read.</summary>
    public LogSpan? Backlog { get; private set; }

    /// <summary>Why it was last missed or left out of a listing.</summary>
    public string? Fault { get; private set; }

    public bool IsFollowed => KnownBelow == AboveAll;

    public bool IsListed => ListedBelow > Version.None;

    /// <summary>False if the member may have restarted since the client's copy was last compared with it.</summary>
    public bool HasSameLog => _log == feed.Cursor.Log;

    /// <summary>Where a token resumes once the watch's keys are read; null = nowhere.</summary>
    public ChangeCursor? Cursor => IsFollowed ? Backlog?.After ?? feed.Cursor : _resumesFrom;

    /// <summary>Any other change is left to a later listing.</summary>
    public bool Needs(Change change) => change.Version < KnownBelow || change.Version < ListedBelow;

    /// <param name="isUp">Whether the feed's polls name the watch's prefix by now.</param>
    public void Refresh(bool isUp)
    {
        if (_gaps != feed.Gaps)
            Miss(Version.None, Gap);
        _gaps = feed.Gaps;
        if (!isUp || _resumesFrom is not { } after)
            return;
        _resumesFrom = null;
        if (!HasSameLog)
            return;
        Follow();
        if (after.Position < feed.Cursor.Position)
            Backlog = new LogSpan(after, Version.None) { UpTo = feed.Cursor.Position };
    }

    /// <summary>The caller sees to the entries from before the feed's cursor.</summary>
    public void Follow() => KnownBelow = AboveAll;

    /// <summary>Reports were lost, none of them below this version.</summary>
    public void Miss(Version lowest, string reason)
    {
        KnownBelow = Min(KnownBelow, lowest);
        ListedBelow = Min(ListedBelow, lowest);
        Fault = reason;
        ForgetUnneeded();
    }

    public void BeginListing(bool isCopyEmpty) =>
        (ListedBelow, Fault, _log) = (AboveAll, null, isCopyEmpty ? feed.Cursor.Log : _log);

    public void AcceptListing()
    {
        if (ListedBelow > KnownBelow)
            (KnownBelow, _log) = (ListedBelow, feed.Cursor.Log);
    }

    public void LeaveListing(string? fault = null)
    {
        ListedBelow = Version.None;
        Fault = fault ?? Fault;
        ForgetUnneeded();
    }

    /// <summary>A change from the feed's last page now waits for a round.</summary>
    public void NoteWaiting(Change change)
    {
        _waiting ??= new LogSpan(feed.PageStart, change.Version);
        _waiting.Lowest = Min(_waiting.Lowest, change.Version);
    }

    public void BeginRound() => _waiting = null;

    /// <summary>The waiting keys are dropped, and will be read from the log again.</summary>
    public void DeferWaiting()
    {
        if (_waiting is null)
            return;
        Backlog ??= _waiting;
        Backlog.UpTo = feed.Cursor.Position;
        Backlog.Lowest = Min(Backlog.Lowest, _waiting.Lowest);
        _waiting = null;
    }

    public void EndBacklog() => Backlog = null;

    private static Version Min(Version left, Version right) => left < right ? left : right;

    private void ForgetUnneeded()
    {
        if (KnownBelow == Version.None && !IsListed)
            (Backlog, _waiting) = (null, null);
    }
}
