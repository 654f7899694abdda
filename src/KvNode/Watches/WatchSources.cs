using KvNode.Ranges;

namespace KvNode.Watches;

/// <summary>
/// The members as one watch sees them. While the followed ones that answer include a majority of each key's owners,
/// one of them reports every quorum write. Nodes are named by their ordinals.
/// </summary>
internal sealed class WatchSources
{
    private readonly Dictionary<int, WatchSource> _sources = [];
    private readonly Key? _only;

    /// <summary>Polls up to this number may not name the watch's prefix.</summary>
    private readonly long _opened;

    private long _barrier;

    /// <summary>Has the members that the watch needs polled, until <see cref="Unsubscribe"/>.</summary>
    /// <param name="only">The key of a long poll; null = all partitions count.</param>
    /// <param name="resumed">The cursors of a token.</param>
    public WatchSources(ChangeFeeds feeds, Key? only, Dictionary<int, ChangeCursor>? resumed = null)
    {
        Feeds = feeds;
        _only = only;
        _opened = feeds.Polls;
        _barrier = feeds.Polls;
        foreach (var feed in feeds.All.Where(feed => only is null || feeds.Owns(feed.Member.Ordinal, only)))
        {
            feed.Subscribe();
            var node = feed.Member.Ordinal;
            _sources[node] = new WatchSource(feed, resumed?.TryGetValue(node, out var cursor) == true ? cursor : null);
        }
    }

    public ChangeFeeds Feeds { get; }

    public IEnumerable<WatchSource> All => _sources.Values;

    public IEnumerable<WatchSource> Up => All.Where(IsUp);

    public bool IsEachUpOrDown => All.All(source => IsUp(source) || source.Feed.Fault is not null);

    public bool IsMajorityUp => HaveMajority(IsUp);

    public bool IsMajorityDown => !HaveMajority(static source => source.Feed.Fault is null);

    public bool IsCovered => HaveMajority(source => source.IsFollowed && IsUp(source));

    /// <returns>Null unless the node owns the key.</returns>
    public WatchSource? OwnerOf(Key key, int node) => Feeds.Owns(node, key) ? _sources.GetValueOrDefault(node) : null;

    public bool IsUp(WatchSource source) => source.Feed.Fault is null && source.Feed.Answered > _opened;

    /// <summary>Whether the watch has been given the member's reports from before the barrier.</summary>
    public bool IsDrained(WatchSource source) =>
        IsUp(source) && source.Backlog is null && source.Feed.CaughtUp > _barrier;

    public bool HaveMajority(Func<WatchSource, bool> counts) => Lacking(counts, Feeds.Quorum) is null;

    public bool HaveAnOwner(Func<WatchSource, bool> counts) => Lacking(counts, new(1, Feeds.Quorum.From)) is null;

    public void Refresh()
    {
        foreach (var source in _sources.Values)
            source.Refresh(IsUp(source));
    }

    public void Unsubscribe()
    {
        foreach (var source in _sources.Values)
            source.Feed.Unsubscribe();
    }

    public void RaiseBarrier()
    {
        _barrier = Feeds.Polls;
        Feeds.Hurry();
    }

    /// <returns>Null unless every quorum write from before the barrier has been reported.</returns>
    public Checkpoint? Present()
    {
        if (!HaveMajority(IsCurrent))
            return null;
        var cursors = All.Where(static source => source.Cursor is not null)
            .ToDictionary(static source => source.Node, static source => source.Cursor!.Value);
        return new Checkpoint(cursors, All.Where(IsCurrent).Min(static source => source.Feed.CaughtUpAt));

        bool IsCurrent(WatchSource source) => source.IsFollowed && IsDrained(source);
    }

    public bool HaveMissedNothingOf(Checkpoint checkpoint) =>
        checkpoint.Cursors.Keys.All(node => _sources[node].Cursor is not null);

    /// <param name="counts">Which of the members that are up are of use; null = all.</param>
    public NotEnoughReplicas Explain(Func<WatchSource, bool>? counts = null)
    {
        var faults = All.Where(source => !Counts(source)).Select(source => $"{source.Feed.Member}: {FaultOf(source)}");
        return new NotEnoughReplicas(
            Feeds.Quorum.Ack, Lacking(Counts, Feeds.Quorum) ?? 0, Feeds.Quorum.From, OutcomeUnknown: false,
            $"too few replicas report their changes: {string.Join("; ", faults)}");

        bool Counts(WatchSource source) => IsUp(source) && counts?.Invoke(source) != false;
    }

    private string FaultOf(WatchSource source) =>
        source.Feed.Fault ?? (IsUp(source) ? source.Fault ?? WatchSource.Gap : "has not answered yet");

    /// <returns>How many owners count in a partition that has too few; null if there is no such partition.</returns>
    private int? Lacking(Func<WatchSource, bool> counts, Quorum needed)
    {
        var count = All.Count(counts);
        if (_sources.Count - count <= needed.From - needed.Ack)
            return null;
        if (_only is not null)
            return count;
        var nodes = All.Where(counts).Select(static source => source.Node).ToHashSet();
        return RangeCoverage.Lacking(Feeds.Ring, needed, member => nodes.Contains(member.Ordinal))?.Scanned;
    }
}
