using KvMessages;
using KvNode.Requests;
using KvNode.Watches;

namespace KvNode.Tests.Watches;

/// <summary>Runs one watch against a <see cref="ModelRing"/>, interval by interval, and plays its client.</summary>
internal sealed class ModelHost : IWatchHost
{
    public static readonly NodeSettings Defaults = NodeSettings.Read(ConfigLayers.Reference);

    private readonly ModelRing _ring;
    private readonly WatchTable _table = new();
    private readonly Queue<Action> _calls = [];
    private readonly List<string> _events = [];
    private readonly Watch _watch;
    private bool _mustAsk;

    public ModelHost(ModelRing ring, WatchRequest request, TimeSpan now = default, int maxWaitingKeys = 10)
    {
        (_ring, Now, Feeds) = (ring, now, new ChangeFeeds(ring.Ring, Quorum.Majority(3)));
        var settings = Defaults.Watch with { MaxWaitingKeys = maxWaitingKeys };
        var limits = new WatchLimits(settings, Defaults.Range, Defaults.Replication)
        {
            Grace = () => ring.Grace,
            IsDurable = ring.IsDurable,
        };
        _table.Add(_watch = request is WatchKey key
            ? new LongPoll(key, this, limits)
            : new PrefixStream((WatchPrefix)request, this, limits));
    }

    public TimeSpan Now { get; private set; }

    public long RingTime => (long)Now.TotalMilliseconds + ShortJump;

    /// <summary>A jump of the clocks that is short enough for ring time to return, in milliseconds.</summary>
    public long ShortJump { get; set; }

    public HashRing Ring => _ring.Ring;

    public ChangeFeeds Feeds { get; private set; }

    public long Allowance { get; set; } = 1 << 20;

    public bool IsReading { get; set; } = true;

    public long Budget { get; set; } = long.MaxValue;

    public long Charged { get; private set; }

    public long MaxCharged { get; private set; }

    /// <summary>Runs after each read or page is made, and before its result arrives.</summary>
    public Action Meanwhile { get; set; } = () => { };

    /// <summary>Answers a follower's requests; null = the answer is lost.</summary>
    public Func<ViewRequest, ClientReply?> Views { get; set; } = _ => throw new NotSupportedException();

    public List<string> Tokens { get; } = [];

    /// <summary>All events so far.</summary>
    public List<WatchEvent> Sent { get; } = [];

    /// <summary>The reads that a <see cref="ReadCredit"/> has paid for.</summary>
    public int ExtraReads { get; private set; }

    public int MostOpenCalls { get; private set; }

    public bool IsFollowerBehind => _table.LaggingPrefix is not null;

    public bool IsClosed { get; private set; }

    public ClientReply? Last { get; private set; }

    /// <summary>Opens a stream of the prefix <c>k</c>.</summary>
    public static ModelHost Stream(ModelRing ring, string? token = null, TimeSpan now = default) =>
        new(ring, new WatchPrefix(Key.Of("k"), token, Defaults.Watch.Timeout), now);

    /// <returns>The events of that time, as <c>reset k=1 -k synced</c>.</returns>
    public string Run(double seconds = 0.5)
    {
        _events.Clear();
        for (var end = Now + TimeSpan.FromSeconds(seconds); Now < end; Now += Defaults.Watch.Interval)
        {
            _table.WakeDue(Now);
            Work();
            Poll();
            Work();
        }

        return string.Join(' ', _events);
    }

    public void Poll()
    {
        foreach (var feed in Feeds.All.Where(feed => Feeds.IsPollDue(feed, hasIntervalPassed: true)))
        {
            Feeds.BeginPoll(feed, RingTime);
            _table.Take(Feeds, feed, _ring.Ask(feed.Member.Ordinal, new ReadChanges(_table.Filter, feed.Cursor)));
        }
    }

    public void EnterEra()
    {
        Feeds = new ChangeFeeds(Ring, Feeds.Quorum);
        _table.WakeAll();
        _table.Advance();
    }

    public void Read(DirectedRead read, bool isExtra, Action<ReadOutcome> then)
    {
        ExtraReads += isExtra ? 1 : 0;
        MostOpenCalls = Math.Max(MostOpenCalls, _calls.Count + 1);
        Call(() => _ring.Read(read, RingTime), then);
    }

    public void Fetch(
        Dictionary<RingMember, ReplicaRequest> requests, Action<Dictionary<RingMember, ReplicaReply>> then) =>
        Call(() => requests.ToDictionary(ask => ask.Key, ask => _ring.Ask(ask.Key.Ordinal, ask.Value)), then);

    public void Ask(ViewRequest request, Action<ClientReply> then) => _calls.Enqueue(() =>
    {
        if (Views(request) is { } reply)
            then(reply);
    });

    public bool TryCharge(long bytes)
    {
        if (bytes <= Budget)
            Charge(bytes);
        return bytes <= Budget;
    }

    public void Charge(long bytes) => (Charged, MaxCharged) = (bytes, Math.Max(bytes, MaxCharged));

    public void Send(IReadOnlyList<WatchEvent> events)
    {
        Assert.False(_mustAsk, "events came without a demand");
        _mustAsk = true;
        Sent.AddRange(events);
        Tokens.AddRange(events.OfType<WatchSynced>().Select(synced => synced.Token));
        _events.AddRange(events.Select(item => item switch
        {
            WatchPut put => $"{put.Entry.Key}={put.Entry.Tag.Milliseconds}",
            WatchDelete delete => $"-{delete.Key}",
            WatchReset => "reset",
            WatchSynced { Cut: not null } => "cut",
            _ => "synced",
        }));
    }

    public void Close(ClientReply? last)
    {
        (IsClosed, Last) = (true, last);
        _table.Remove(_watch);
    }

    private void Call<T>(Func<T> make, Action<T> then) => _calls.Enqueue(() =>
    {
        var result = make();
        Meanwhile();
        then(result);
    });

    private void Work()
    {
        for (_table.Advance(); _calls.Count > 0 || (_mustAsk && IsReading && !IsClosed); _table.Advance())
        {
            if (_calls.TryDequeue(out var call))
            {
                call();
            }
            else
            {
                _mustAsk = false;
                ((PrefixStream)_watch).Ask();
            }

            _table.Wake(_watch);
        }
    }
}
