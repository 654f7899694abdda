using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Ranges;

namespace KvNode.Watches;

/// <summary>
/// The members that one watch follows: it has missed none of their changes. While those that answer include a majority
/// of each key's owners, one of them reports every quorum write. Nodes are named by their ordinals.
/// </summary>
/// <param name="only">The key of a long poll; null = all partitions count.</param>
internal sealed class WatchSources(ChangeFeeds feeds, Key? only)
{
    private readonly IReadOnlyList<ChangeFeed> _candidates =
        [.. feeds.All.Where(feed => only is null || feeds.Owns(feed.Member.Ordinal, only))];

    private readonly Dictionary<int, (ChangeFeed Feed, int Gaps)> _followed = [];
    private readonly Dictionary<int, string> _leftOut = [];

    /// <summary>Polls up to this number began too early: they may not even name the watch's prefix.</summary>
    private long _barrier = feeds.Polls;

    public ChangeFeeds Feeds => feeds;

    public bool HasStarted { get; private set; }

    public IEnumerable<ChangeFeed> Followed => _candidates.Where(feed => Follows(feed.Member.Ordinal));

    public bool IsCovered => Lacking(IsReporting) is null;

    /// <summary>Whether a watch that started over would be covered.</summary>
    public bool CanBeCovered => Lacking(static feed => feed.Fault is null) is null;

    /// <summary>Whether every quorum write from before the barrier has been reported.</summary>
    public bool IsCurrent => Lacking(feed => IsReporting(feed) && IsFresh(feed)) is null;

    /// <summary>Takes the cursors, once each member has answered a new poll or is down.</summary>
    public bool TryStart()
    {
        if (_candidates.Any(feed => feed.Fault is null && !IsFresh(feed)) || !CanBeCovered)
            return false;
        foreach (var feed in _candidates.Where(static feed => feed.Fault is null))
            _followed[feed.Member.Ordinal] = (feed, feed.Gaps);
        return HasStarted = true;
    }

    public void RaiseBarrier() => _barrier = feeds.Polls;

    public bool Follows(int node) => _followed.TryGetValue(node, out var source) && source.Gaps == source.Feed.Gaps;

    public void LeaveOut(int node, string reason)
    {
        _followed.Remove(node);
        _leftOut[node] = reason;
    }

    public Dictionary<int, ChangeCursor> Cursors() =>
        Followed.ToDictionary(static feed => feed.Member.Ordinal, static feed => feed.Cursor);

    public NotEnoughReplicas Explain()
    {
        var faults = _candidates.Where(feed => FaultOf(feed) is not null)
            .Select(feed => $"{feed.Member}: {FaultOf(feed)}");
        return new NotEnoughReplicas(
            feeds.Quorum.Ack, Lacking(feed => FaultOf(feed) is null) ?? 0, feeds.Quorum.From, OutcomeUnknown: false,
            $"too few replicas report their changes: {string.Join("; ", faults)}");
    }

    private string? FaultOf(ChangeFeed feed) => feed.Fault ?? _leftOut.GetValueOrDefault(feed.Member.Ordinal)
        ?? (HasStarted && !IsReporting(feed) ? "gap in the change log" : IsFresh(feed) ? null : "has not answered yet");

    private bool IsFresh(ChangeFeed feed) => feed.CaughtUp > _barrier;

    private bool IsReporting(ChangeFeed feed) => feed.Fault is null && Follows(feed.Member.Ordinal);

    /// <returns>How many owners count in a partition that has too few; null if there is no such partition.</returns>
    private int? Lacking(Func<ChangeFeed, bool> counts)
    {
        var count = _candidates.Count(counts);
        if (_candidates.Count - count <= feeds.Quorum.From - feeds.Quorum.Ack)
            return null;
        if (only is not null)
            return count;
        var nodes = _candidates.Where(counts).Select(static feed => feed.Member.Ordinal).ToHashSet();
        return RangeCoverage.Lacking(feeds.Ring, feeds.Quorum, member => nodes.Contains(member.Ordinal))?.Scanned;
    }
}
