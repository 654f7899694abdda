using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Requests;

namespace KvNode.Watches;

/// <summary>
/// Keeps a client's copy of a prefix up to date. It lists and reads only while the client waits for events; meanwhile
/// it only notes which keys have changed.
/// </summary>
internal sealed class PrefixStream : Watch
{
    private readonly Outbox _outbox;
    private RecentReads _recent = new();
    private ResumeToken _tokens;

    /// <summary>The cursors of the client's token, until the stream starts over.</summary>
    private Dictionary<int, ChangeCursor>? _resume;

    /// <summary>The cursors from when this round began; null = its end will not complete the client's copy.</summary>
    private Dictionary<int, ChangeCursor>? _checkpoint;

    private IBackfill? _backfill;
    private bool _isFetching;

    /// <summary>When the client must get a reply; or, while it is reading one, must ask again.</summary>
    private TimeSpan _turnEnds;

    public PrefixStream(WatchPrefix request, IWatchHost host, WatchLimits limits)
        : base(host, limits, only: null, request.Timeout)
    {
        Prefix = KeyPrefix.Of(request.Prefix);
        _outbox = new Outbox(limits.Range.ChunkSize);
        _tokens = new ResumeToken(host.Feeds, Prefix);
        _resume = _tokens.Read(request.Resume);
        _turnEnds = host.Now + request.Timeout;
        host.Feeds.Hurry();
    }

    public override KeyPrefix Prefix { get; }

    private long Bytes => Keys.Bytes + _recent.Bytes + _outbox.Bytes;

    /// <summary>The client has sent the last events on, and waits for more.</summary>
    public void Ask()
    {
        _outbox.Ask();
        // Due times are checked only once in an interval.
        var (heartbeat, interval) = (Limits.Watch.Heartbeat, Limits.Watch.Interval);
        _turnEnds = Host.Now + (heartbeat > 2 * interval ? heartbeat - interval : heartbeat / 2);
    }

    protected override bool IsNews(Change change) => change.Supersedes(_recent.Of(change.Key)?.Newest);

    protected override void Start()
    {
        _backfill = _resume is null
            ? new ListingBackfill(Prefix, Sources, Limits)
            : new LogBackfill(Prefix, Sources, _resume);
        if (_resume is null && _outbox.LastMark is not WatchReset)
            _outbox.Add(new WatchReset());
    }

    protected override void StartOver()
    {
        base.StartOver();
        (_resume, _checkpoint, _backfill, _isFetching) = (null, null, null, false);
        (_recent, _tokens) = (new RecentReads(), new ResumeToken(Host.Feeds, Prefix));
    }

    protected override void Work()
    {
        if (Keys.Waiting > Limits.Watch.MaxWaitingKeys)
            StartOver();
        // A stream that has started over holds nothing until its client is back.
        if (!(_outbox.IsAsked || Sources.HasStarted) || !Cover() || !_outbox.IsAsked)
            return;
        if (Keys.IsRoundOver && !_isFetching)
        {
            if (_backfill is { IsDone: false })
                Fetch(_backfill);
            else
                NextRound();
        }

        if (!_outbox.IsFull)
            ReadRound(_outbox.Window);
    }

    protected override void Answer()
    {
        if (!Host.TryCharge(Bytes))
        {
            _recent = new RecentReads();
            if (!Host.TryCharge(Bytes))
                End(Limits.Refusal(MemoryLease.Refusal));
        }

        if (_outbox.IsAsked && Last is not null)
        {
            Host.Close(Last);
            return;
        }

        if (_outbox.IsAsked && (!_outbox.IsEmpty || HasCome(_turnEnds)))
        {
            Host.Send(_outbox.Take());
            _turnEnds = Host.Now + Limits.Range.IdleTimeout;
        }

        if (!_outbox.IsAsked && HasCome(_turnEnds))
            Host.Close(last: null);
    }

    protected override Delivery Deliver(Key key, ReadOutcome outcome)
    {
        var value = (outcome.Reply as Found)?.Entry;
        if (_recent.Of(key) is not { } told || told.Tag != value?.Tag)
        {
            WatchEvent item = value is null ? new WatchDelete(key) : new WatchPut(value);
            if (_outbox.IsFull)
                return Delivery.ClientBusy;
            if (!Host.TryCharge(Bytes + 2L * Outbox.SizeOf(item)))
                return Delivery.NoMemory;
            _outbox.Add(item);
        }

        _recent.Add(key, outcome.Newest, value?.Tag);
        return Delivery.Done;
    }

    private void Fetch(IBackfill backfill)
    {
        _isFetching = true;
        Host.Fetch(backfill.NextPage(Host.Ring), replies =>
        {
            if (backfill != _backfill || Last is not null)
                return;
            _isFetching = false;
            if (backfill.Take(replies, Keys) is { } failure)
            {
                Recover(failure);
                return;
            }

            Keys.BeginRound();
            if (!backfill.IsDone)
                return;
            // A moving key may have reached its new owners after their pages, and left the former ones before theirs.
            Sources.RaiseBarrier();
            Sources.Feeds.Hurry();
        });
    }

    /// <summary>Every change up to the checkpoint is delivered, and up to the present cursors if none waits.</summary>
    private void NextRound()
    {
        var present = Sources.IsCurrent ? Sources.Cursors() : null;
        var delivered = Keys.Waiting == 0 ? present : _checkpoint;
        if (delivered is not null && delivered.Keys.All(Sources.Follows))
            Sync(delivered);
        (_checkpoint, AwaitsPoll) = (present, present is null);
        Keys.BeginRound();
    }

    private void Sync(Dictionary<int, ChangeCursor> cursors)
    {
        MarkRecovered();
        if (HasCome(_turnEnds))
            _recent.Age();
        else if (_outbox.LastMark is WatchSynced)
            return;
        _outbox.Add(new WatchSynced(_tokens.Write(cursors)));
    }
}
