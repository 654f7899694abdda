namespace KvNode.Watches;

/// <summary>A node's open watches, and which of them have something to do. An idle poll touches none.</summary>
internal sealed class WatchTable
{
    private readonly PrefixIndex<Watch> _index = new();
    private readonly Dictionary<Watch, Alarm> _open = [];
    private readonly SortedSet<Alarm> _alarms = new(Comparer<Alarm>.Create(
        static (left, right) => (left.Due, left.Number).CompareTo((right.Due, right.Number))));

    private readonly HashSet<Watch> _awaitingPoll = [];
    private readonly HashSet<Watch> _awake = [];
    private readonly List<Watch> _matching = [];
    private long _added;

    public ChangeFilter Filter => _index.Filter;

    /// <summary>Needs an open watch.</summary>
    public TimeSpan ShortestTimeout => _open.Keys.Min(static watch => watch.Timeout);

    /// <summary>The shortest prefix of a follower that is behind; null if none is.</summary>
    public KeyPrefix? LaggingPrefix =>
        _open.Keys.Where(static watch => watch.IsFollowerBehind).MinBy(static one => one.Prefix.Utf8.Length)?.Prefix;

    public void Add(Watch watch)
    {
        _open.Add(watch, new Alarm(TimeSpan.MaxValue, ++_added, watch));
        _index.Add(watch.Prefix, watch);
        Wake(watch);
    }

    public void Remove(Watch watch)
    {
        _open.Remove(watch, out var alarm);
        _alarms.Remove(alarm);
        _awaitingPoll.Remove(watch);
        _index.Remove(watch.Prefix, watch);
        watch.Release();
    }

    public void Wake(Watch watch) => _awake.Add(watch);

    public void WakeAll() => _awake.UnionWith(_open.Keys);

    public void WakeDue(TimeSpan now)
    {
        _awake.UnionWith(_alarms.TakeWhile(alarm => alarm.Due <= now).Select(alarm => alarm.Watch));
        _awake.UnionWith(_awaitingPoll);
    }

    /// <summary>Takes the reply to a poll. Copies on other nodes than a key's owners count in no quorum.</summary>
    public void Take(ChangeFeeds feeds, ChangeFeed feed, ReplicaReply reply)
    {
        var node = feed.Member.Ordinal;
        var page = reply as Changes;
        if (page is null ? feed.Fail((ReplicaFailed)reply) : feed.Take(page))
            WakeAll();
        _awake.UnionWith(_awaitingPoll);
        foreach (var change in page?.Entries.Where(change => feeds.Owns(node, change.Key)) ?? [])
        {
            _matching.AddRange(_index.Matching(change.Key));
            foreach (var watch in _matching)
            {
                if (!change.IsExpiry)
                    watch.Credit.Earn(_matching.Count);
                if (watch.Report(node, change))
                    Wake(watch);
            }

            _matching.Clear();
        }
    }

    /// <summary>Advances the watches that were woken. One may remove itself meanwhile.</summary>
    public void Advance()
    {
        foreach (var watch in _awake.Where(_open.ContainsKey))
        {
            watch.Advance();
            if (!_open.TryGetValue(watch, out var alarm))
                continue;
            _alarms.Remove(alarm);
            _alarms.Add(_open[watch] = alarm with { Due = watch.Due });
            if (watch.AwaitsPoll)
                _awaitingPoll.Add(watch);
            else
                _awaitingPoll.Remove(watch);
        }

        _awake.Clear();
    }

    private readonly record struct Alarm(TimeSpan Due, long Number, Watch Watch);
}
