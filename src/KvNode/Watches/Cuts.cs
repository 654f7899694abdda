namespace KvNode.Watches;

/// <summary>
/// The views of a follower's stream. It has at most one, which the follower closes when it has listed the images, so a
/// slow follower only gets fewer cuts. docs/design/archive.md says why a cut makes a point.
/// </summary>
/// <param name="opened">Must keep the stream from syncing until it has read polls that begin from now on.</param>
internal sealed class Cuts(KeyPrefix prefix, ViewRank rank, IWatchHost host, WatchLimits limits, Action opened)
{
    /// <summary>How long a follower may take to reach a cut in its backlog, and to list the images.</summary>
    public static readonly TimeSpan MaxHold = TimeSpan.FromMinutes(10);

    /// <summary>Null = none is being made, and no view is open.</summary>
    private WatchCut? _cut;

    /// <summary>Null until a <see cref="WatchSynced"/> has named the cut.</summary>
    private TimeSpan? _takenAt;

    private bool _hasEnded;

    /// <summary>When to open the next view, or to renew the present one.</summary>
    public TimeSpan Due { get; private set; }

    public bool IsOverheld => host.Now - _takenAt > MaxHold;

    private TimeSpan Timeout => TransactionRequest.Deadlines * limits.Replication.Deadline;

    /// <summary>Call it when the stream is complete, so that no view stays open while the stream catches up.</summary>
    /// <returns>The cut for this <see cref="WatchSynced"/>, if it has one.</returns>
    public WatchCut? Sync()
    {
        if (_cut is null && Due <= host.Now)
            Open();
        if (_cut is not { } cut || _takenAt is not null)
            return null;
        if (cut.View is null)
            _cut = null;
        else
            _takenAt = host.Now;
        // Ring time may have stepped back since the view opened.
        return cut with { CompleteUntil = Math.Min(cut.CompleteUntil, host.RingTime) };
    }

    /// <summary>The answer also tells whether the follower has closed the view.</summary>
    public void RenewIfDue()
    {
        if (_cut?.View is not { } view || Due > host.Now)
            return;
        Ask(new RenewView(view, static _ => true, Timeout), reply =>
        {
            if (reply is ViewClosed && _cut?.View == view)
                (_cut, _takenAt, Due) = (null, null, host.Now);
        });
    }

    public void End()
    {
        _hasEnded = true;
        Close(_cut?.View);
    }

    private void Open()
    {
        var before = host.RingTime;
        Ask(new OpenView(prefix, Timeout) { Rank = rank, Purpose = ViewPurpose.Cut }, reply =>
        {
            var view = (reply as ViewOpen)?.Id;
            if (_hasEnded || _cut is not null)
            {
                Close(view);
            }
            else if (reply is ViewOpen or ViewNotNeeded)
            {
                _cut = new WatchCut(view, before);
                opened();
            }
            else
            {
                // Sooner than the others, or the same followers would always compete for the free views.
                Due = host.Now + (limits.CutInterval / 5);
            }
        });
    }

    /// <summary>A view that cannot be closed expires.</summary>
    private void Close(Version? view)
    {
        if (view is { } id)
            host.Ask(new CloseView(id, static _ => true, Timeout), static _ => { });
    }

    /// <summary>A request whose procedure has crashed gets no reply, and is made again when it is due.</summary>
    private void Ask(ViewRequest request, Action<ClientReply> then)
    {
        var next = host.Now + limits.CutInterval;
        Due = next + request.Timeout;
        host.Ask(request, reply =>
        {
            Due = next;
            then(reply);
        });
    }
}
