using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Requests;

namespace KvNode.Watches;

/// <summary>
/// What a <see cref="LongPoll"/> and a <see cref="PrefixStream"/> share: take cursors first, then read each key that
/// is reported, and start over when the followed nodes are too few. docs/design/watching.md says why that
/// misses nothing.
/// </summary>
/// <param name="only">The key of a long poll.</param>
/// <param name="timeout">How long the watch goes on without a majority.</param>
internal abstract class Watch(IWatchHost host, WatchLimits limits, Key? only, TimeSpan timeout)
{
    private TimeSpan? _uncoveredSince;
    private TimeSpan? _restartingSince;
    private TimeSpan _pausedUntil;

    public abstract KeyPrefix Prefix { get; }

    /// <summary>When to call <see cref="Advance"/> if nothing happens.</summary>
    public TimeSpan Due { get; private set; }

    /// <summary>Whether to call <see cref="Advance"/> after every poll, even an empty one.</summary>
    public bool AwaitsPoll { get; protected set; }

    protected IWatchHost Host => host;

    protected WatchLimits Limits => limits;

    protected WatchSources Sources { get; private set; } = new(host.Feeds, only);

    protected DirtyKeys Keys { get; private set; } = new();

    /// <summary>The client's last reply, once it is known.</summary>
    protected ClientReply? Last { get; private set; }

    /// <summary>Takes a change of a key with the prefix, from one of its owners.</summary>
    /// <returns>Whether there is more to do now.</returns>
    public bool Report(int node, Change change)
    {
        if (Last is not null || !Sources.Follows(node) || !IsNews(change))
            return false;
        Keys.Add(change.Key).Add(node, change);
        return true;
    }

    /// <summary>Does whatever can be done now.</summary>
    public void Advance()
    {
        (Due, AwaitsPoll) = (TimeSpan.MaxValue, false);
        if (Sources.Feeds != host.Feeds)
            StartOver();
        if (Last is null)
            Work();
        Answer();
    }

    public void End(ClientReply last) => (Last, Keys) = (Last ?? last, new DirtyKeys());

    protected abstract bool IsNews(Change change);

    /// <summary>The cursors are taken, so the present state may be read.</summary>
    protected abstract void Start();

    protected abstract void Work();

    protected abstract void Answer();

    /// <summary>Takes the result of a quorum read.</summary>
    protected abstract Delivery Deliver(Key key, ReadOutcome outcome);

    protected virtual void StartOver() =>
        (Sources, Keys, _uncoveredSince) = (new WatchSources(host.Feeds, only), new DirtyKeys(), null);

    /// <summary>Starts over, unless that has been of no use for too long.</summary>
    protected void Recover(ClientReply failure)
    {
        if (host.Now - (_restartingSince ??= host.Now) >= timeout)
            End(failure);
        else
            StartOver();
    }

    protected void MarkRecovered() => _restartingSince = null;

    /// <summary>Starts, starts over or ends the watch, as its sources require.</summary>
    /// <returns>Whether it hears of every quorum write now.</returns>
    protected bool Cover()
    {
        if (!Sources.HasStarted && Sources.TryStart())
            Start();
        if (Sources.IsCovered)
        {
            _uncoveredSince = null;
            return true;
        }

        if (Sources.HasStarted && Sources.CanBeCovered)
            Recover(Sources.Explain());
        if (HasCome((_uncoveredSince ??= host.Now) + timeout))
            End(Sources.Explain());
        AwaitsPoll = true;
        return false;
    }

    /// <summary>If the time has not come yet, the watch is <see cref="Due"/> by then.</summary>
    protected bool HasCome(TimeSpan time)
    {
        if (time <= host.Now)
            return true;
        Due = time < Due ? time : Due;
        return false;
    }

    /// <param name="window">The most reads to have open.</param>
    protected void ReadRound(int window)
    {
        while (HasCome(_pausedUntil) && Keys.Reading < window && Keys.Take() is { } dirty)
        {
            var (keys, read, began) = (Keys, dirty.NextRead(Sources), host.Now);
            host.Read(read, outcome =>
            {
                // A read from before the watch started over could arrive after a newer one.
                if (keys == Keys)
                    keys.Return(dirty, Settle(dirty, read, outcome, began));
            });
        }
    }

    private bool Settle(DirtyKey dirty, DirectedRead read, ReadOutcome outcome, TimeSpan began)
    {
        var failure = outcome.Reply is Found or NotFound ? null : outcome.Reply;
        switch (failure is null ? Deliver(dirty.Key, outcome) : (Delivery?)null)
        {
            case Delivery.Done:
                dirty.FailingSince = null;
                if (outcome.Newest is { } delivered)
                    Keys.Drop(delivered);
                return dirty.Settle(read, outcome, Sources);
            case Delivery.ClientBusy:
                return false;
            default:
                failure ??= limits.Refusal(MemoryLease.Refusal);
                _pausedUntil = host.Now + limits.Watch.Interval;
                if (host.Now - (dirty.FailingSince ??= began) >= timeout)
                    End(failure);
                return dirty.Settle(read, outcome with { Reply = failure }, Sources);
        }
    }

    /// <summary>Unless a result is delivered, it is dropped and its key is read again.</summary>
    protected enum Delivery
    {
        Done,
        ClientBusy,
        NoMemory,
    }
}
