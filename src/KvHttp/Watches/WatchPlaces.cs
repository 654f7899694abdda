using KvHttp.Connections;
using KvHttp.Logging;
using KvMessages.Sampling;

namespace KvHttp.Watches;

/// <summary>
/// Shares a limit on watches between clients. At the limit, a client that has over twice as many watches as a newcomer
/// gives up its newest, since the watches that it needs were usually opened before those that it leaks. Thread-safe.
/// </summary>
/// <param name="what">What is limited, in the plural, and by which setting.</param>
internal sealed class WatchPlaces(int limit, string what, TimeProvider time, ILogger log) : IOpenWatches
{
    private const string Reached = "reached";

    private readonly Lock _lock = new();
    private readonly ClientShares<WatchPlace> _open = new();

    /// <summary>All but the streams of followers, whose end would leave a gap in a backup.</summary>
    private readonly ClientShares<WatchPlace> _mayEnd = new();

    private readonly LoggedCounter _shortages = new(time, Reached);

    public string WhyFull { get; } = $"the node has reached its limit of {limit} {what}";

    public FullLimit? Full
    {
        get
        {
            lock (_lock)
                return _open.Count >= limit && _open.Largest is { } top ? new(limit, top.Client, top.Count) : null;
        }
    }

    public Ranking ByClient()
    {
        lock (_lock)
        {
            var clients = _open.All.CountBy(place => place.Name);
            return new([.. clients.Select(one => new LoadRow(one.Key, new() { Reads = one.Value }, 0))], Unlisted: 0);
        }
    }

    /// <returns>False if the watch must be refused. <see cref="Return"/> may be called in either case.</returns>
    public bool TryTake(WatchPlace place)
    {
        lock (_lock)
        {
            if (_open.Count >= limit && !TryMakeRoomFor(place.Client))
                return false;
            _open.Add(place.Client, place);
            if (!place.IsFollower)
                _mayEnd.Add(place.Client, place);
            return true;
        }
    }

    public void Return(WatchPlace place)
    {
        lock (_lock)
        {
            _open.Remove(place);
            _mayEnd.Remove(place);
        }
    }

    private bool TryMakeRoomFor(string client)
    {
        if (_open.Largest is { } holder && _shortages.Add(Reached) is { } count)
            HttpLog.AtWatchLimit(log, $"{limit} {what}", count, holder.Client, holder.Count);
        if (_mayEnd.Largest is not { Items.Last.Value: var newest } || !_open.HasFarMore(newest.Client, client))
            return false;
        Return(newest);
        newest.Displace();
        return true;
    }
}
