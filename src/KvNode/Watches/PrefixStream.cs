using KvNode.Requests;

namespace KvNode.Watches;

/// <summary>
/// Keeps a client's copy of a prefix up to date. It lists and reads only while the client waits for events; meanwhile
/// it only notes which keys have changed, or, if they are many, where the logs have them.
/// </summary>
/// <remarks>
/// A lift keeps the value's tag, so it at most repeats a put. An intent on an absent key makes the stream read that
/// key, since the transaction may have committed. An expiry is reported as a tombstone: at once, and again by the
/// sweep. After a switch or a loss of data the stream catches up, and after a move it trusts no guarantor.
/// </remarks>
internal sealed class PrefixStream : Watch
{
    /// <summary>A client that takes longer over its events may be gone, so its stream holds few keys.</summary>
    private static readonly TimeSpan StalledAfter = TimeSpan.FromSeconds(1);

    /// <summary>A point takes two or three rounds, so a follower's rounds must stay short.</summary>
    private static readonly TimeSpan BehindAfter = TimeSpan.FromSeconds(1);

    private readonly Outbox _outbox;

    /// <summary>Null unless the client is a follower.</summary>
    private readonly Cuts? _cuts;

    private RecentReads _recent = new();

    /// <summary>Null while a reset is due.</summary>
    private ClientCopy? _copy;

    /// <summary>Null until the stream has started.</summary>
    private Backfill? _backfill;

    private ResumeToken? _tokens;
    private HashSet<ulong> _logsInToken = [];

    /// <summary>From when this round began; null = its end will not complete the client's copy.</summary>
    private Checkpoint? _checkpoint;

    /// <summary>The latest expiry for which the stream has left a value out, in Unix milliseconds.</summary>
    private long _lastExpiry = long.MinValue;

    /// <summary>When the oldest report came, of this round and of those that wait for the next.</summary>
    private (TimeSpan? Round, TimeSpan? Waiting) _reportedAt;

    private TimeSpan _sentAt;

    /// <summary>When the client must get a reply; or, while it is reading one, must ask again.</summary>
    private TimeSpan _turnEnds;

    public PrefixStream(WatchPrefix request, IWatchHost host, WatchLimits limits)
        : base(host, limits, only: null, request.Timeout)
    {
        Prefix = KeyPrefix.Of(request.Prefix);
        _outbox = new Outbox(limits.Range.ChunkSize);
        _turnEnds = host.Now + request.Timeout;
        _cuts = request.FollowerRank is { } rank ? new Cuts(Prefix, rank, host, limits, AwaitNewPolls) : null;
        var token = new ResumeToken(host.Feeds, Prefix).Read(request.Resume, host.Ring);
        // Without the logs, mending a copy also sends every tombstone. After a long absence a reset is cheaper.
        if (host.RingTime - token?.At > (limits.Watch.Linger + limits.Watch.Heartbeat).TotalMilliseconds)
            token = token! with { At = null };
        _copy = token is null ? null : NewCopy(token);
        Resume(token?.Cursors);
    }

    public override KeyPrefix Prefix { get; }

    /// <summary>A follower that has stopped reading gains nothing from slower writers.</summary>
    public override bool IsFollowerBehind => _cuts is not null
        && (_outbox.IsAsked || Host.Now - _sentAt < StalledAfter)
        && Host.Now - ((Keys.IsRoundOver ? null : _reportedAt.Round) ?? _reportedAt.Waiting) > BehindAfter;

    private long Bytes => Keys.Bytes + _recent.Bytes + _outbox.Bytes;

    /// <summary>The client has sent the last events on, and waits for more.</summary>
    public void Ask()
    {
        _outbox.Ask();
        // Due times are checked only once in an interval.
        var heartbeat = Limits.Watch.Heartbeat;
        var interval = Limits.Watch.Interval;
        _turnEnds = Host.Now + (heartbeat > 2 * interval ? heartbeat - interval : heartbeat / 2);
    }

    public override void Release()
    {
        base.Release();
        _cuts?.End();
    }

    protected override bool IsNews(Change change) => _recent.IsNews(change);

    protected override void Add(WatchSource source, Change change)
    {
        base.Add(source, change);
        source.NoteWaiting(change);
        _reportedAt.Waiting ??= Host.Now;
        FitMemory();
    }

    protected override void EnterEra() => Resume(_copy?.CursorsInNewEra());

    /// <summary>A stream whose reads lack memory outlasts the stalled readers that hold it.</summary>
    protected override TimeSpan TimeoutAfter(ClientReply failure) =>
        base.TimeoutAfter(failure) + (failure is Unavailable ? Limits.Range.IdleTimeout : TimeSpan.Zero);

    protected override void Start()
    {
        var isCopyEmpty = _copy is null;
        if (isCopyEmpty && _outbox.LastMark is not WatchReset)
            _outbox.Add(new WatchReset());
        _copy ??= NewCopy(new Checkpoint([], Host.RingTime));
        var context = new BackfillContext(Prefix, Sources, Keys, Host, Limits)
        {
            HasCome = HasCome,
            CountFailure = CountFailure,
            Charge = FitMemory,
            Recent = _recent,
            IsSaved = _copy.IsSaved,
        };
        _backfill = new Backfill(context, _copy, isCopyEmpty);
        _tokens = new ResumeToken(Sources.Feeds, Prefix);
    }

    protected override void Work()
    {
        // Ring time has stepped back, and no log reports the values that are live again.
        if (Host.RingTime < _lastExpiry)
        {
            _lastExpiry = long.MinValue;
            Resume(_copy is null ? null : []);
        }

        if (!AwaitMajority() || !_outbox.IsAsked)
            return;
        var backfill = _backfill!;
        if (Keys.IsRoundOver)
            NextRound(backfill);
        backfill.Advance();
        if (backfill.MustReset)
        {
            Resume(cursors: null);
            AwaitMajority();
        }
        else if (!_outbox.IsFull)
        {
            ReadRound(Math.Min(_outbox.Window, ReadCredit.OrdinaryReads + Limits.MaxExtraReads));
        }
    }

    protected override void Answer()
    {
        if (_cuts is not null && Last is null)
            KeepView(_cuts);
        if (_outbox.IsAsked && Last is not null)
        {
            Host.Close(Last);
            return;
        }

        if (_outbox.IsAsked && (!_outbox.IsEmpty || HasCome(_turnEnds)))
        {
            Host.Send(_outbox.Take());
            _sentAt = Host.Now;
            _turnEnds = Host.Now + Limits.Range.IdleTimeout;
        }

        FitMemory();
        if (!_outbox.IsAsked && HasCome(_turnEnds))
            Host.Close(last: null);
    }

    protected override Delivery Deliver(DirtyKey dirty, ReadOutcome outcome)
    {
        var key = dirty.Key;
        var value = (outcome.Reply as Found)?.Entry;
        _lastExpiry = Math.Max(_lastExpiry, outcome.ExpiredAt ?? long.MinValue);
        // A deletion has reports of its own. An expiry may not: a replica that has missed a transaction's new value
        // takes the tombstone of that value for the removal of the intent.
        if (value is null && !dirty.MayBeDeleted && !_copy!.MayHaveExpiringValues)
            return Delivery.Needless;
        if (_recent.Of(key) is not { } told || told.Tag != value?.Tag)
        {
            WatchEvent item = value is null
                ? new WatchDelete(key) { IsExpiry = outcome.ExpiredAt is not null }
                : new WatchPut(value);
            if (_outbox.IsFull)
                return Delivery.ClientBusy;
            // A few small events always have room, so that the stream goes on however short memory is.
            var more = Outbox.ChargeOf(item);
            if (_outbox.Bytes + more > Limits.SmallValue && !Host.TryCharge(Bytes + more))
                return _outbox.Bytes > 0 ? Delivery.ClientBusy : Delivery.NoMemory;
            _outbox.Add(item);
            if (value is not null)
                _copy!.Add(value);
        }

        _recent.Add(key, outcome.Newest, value?.Tag, isBusy: Credit.IsAmple);
        return Delivery.Done;
    }

    private ClientCopy NewCopy(Checkpoint synced) => new(synced, Host, Limits) { IsSaved = _cuts is not null };

    private void KeepView(Cuts cuts)
    {
        if (cuts.IsOverheld)
            End(Limits.Refusal($"the follower has not closed its view within {Cuts.MaxHold.TotalMinutes} minutes"));
        else
            cuts.RenewIfDue();
        HasCome(cuts.Due);
    }

    /// <summary>The next sync will follow all writes and intents that a majority holds by now.</summary>
    private void AwaitNewPolls()
    {
        Sources.RaiseBarrier();
        _checkpoint = null;
    }

    /// <param name="cursors">Null = with a reset.</param>
    private void Resume(Dictionary<int, ChangeCursor>? cursors)
    {
        StartOver(cursors);
        _checkpoint = null;
        _backfill = null;
        _recent = new RecentReads();
        _copy = cursors is null ? null : _copy;
        Host.Feeds.Hurry();
    }

    private void FitMemory()
    {
        var isStalled = !_outbox.IsAsked && HasCome(_sentAt + StalledAfter);
        var allowance = isStalled ? StreamMemory.MinAllowance : Host.Allowance;
        while (_recent.Bytes > allowance)
            _recent.Age();
        if (Keys.WaitingBytes > allowance || Keys.Waiting > Limits.Watch.MaxWaitingKeys)
        {
            Keys.DropWaiting();
            foreach (var source in Sources.All)
                source.DeferWaiting();
        }

        Host.Charge(Bytes);
    }

    /// <summary>Every change up to the checkpoint is delivered, and up to the present cursors if none waits.</summary>
    private void NextRound(Backfill backfill)
    {
        backfill.BetweenRounds();
        var takesWaiting = !backfill.GoesFirst;
        var present = takesWaiting ? Sources.Present() : null;
        if (((Keys.IsEmpty ? present : null) ?? _checkpoint) is { } reached && Sources.HaveMissedNothingOf(reached))
            Sync(reached);
        _checkpoint = Keys.IsEmpty ? null : present;
        if (Keys.IsEmpty && present is not null)
            Credit.Clear();
        AwaitsPoll = present is null || backfill.AwaitsPoll;
        Keys.BeginRound(takesWaiting);
        _reportedAt = takesWaiting ? (_reportedAt.Waiting, null) : (null, _reportedAt.Waiting);
        foreach (var source in takesWaiting ? Sources.All : [])
            source.BeginRound();
    }

    private void Sync(Checkpoint reached)
    {
        MarkRecovered();
        var token = _copy!.Sync(reached);
        var logs = token.Cursors.Values.Select(static cursor => cursor.Log);
        var cut = _cuts?.Sync();
        if (HasCome(_turnEnds))
            _recent.Age();
        // A member that is followed again must be in the client's token before the next one restarts.
        else if (cut is null && _outbox.LastMark is WatchSynced && _logsInToken.IsSupersetOf(logs))
            return;
        _logsInToken = [.. logs];
        // Ring time may have stepped back since the polls began.
        var at = reached.At > Host.RingTime ? Host.RingTime : reached.At;
        _outbox.Add(new WatchSynced(_tokens!.Write(token, Host.Ring)) { At = at, Cut = cut });
    }
}
