using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Ranges;
using KvNode.Requests;
using KvNode.Ring;

namespace KvNode.Watches;

/// <summary>
/// Lists a prefix after a reset. Unlike a range, it does not let the newest entry decide: a tombstone that only a
/// minority holds may never take effect. It skips only keys whose deletion a majority of their owners holds.
/// </summary>
internal sealed class ListingBackfill(KeyPrefix prefix, WatchSources sources, WatchLimits limits) : IBackfill
{
    private const int PageEntries = 256;

    private HashRing _ring = sources.Feeds.Ring;
    private Key? _after;

    public bool IsDone { get; private set; }

    /// <summary>While new owners catch up, some keys are only on the former ones.</summary>
    public Dictionary<RingMember, ReplicaRequest> NextPage(HashRing ring)
    {
        _ring = ring;
        ReplicaRequest page = new ScanPage(
            _after ?? prefix.Start, _after is not null, prefix.End, LiveAt: null, PageEntries, limits.Range.ChunkSize)
        {
            KeysOnly = true,
        };
        return sources.Followed.Select(feed => feed.Member).Union(ring.Former?.Members ?? [])
            .ToDictionary(member => member, _ => page);
    }

    public NotEnoughReplicas? Take(Dictionary<RingMember, ReplicaReply> replies, DirtyKeys keys)
    {
        // Beyond the end of the shortest page, some node has not been heard yet.
        _after = replies.Values.OfType<ScannedPage>().Min(page => page.Next);
        IsDone = _after is null;
        var rows = new List<(int Node, Change Change)>();
        foreach (var (member, reply) in replies)
        {
            if (reply is ScannedPage page)
                rows.AddRange(page.Entries.Select(entry => (member.Ordinal, Change.Of(entry))));
            else
                sources.LeaveOut(member.Ordinal, ((ReplicaFailed)reply).Reason);
        }

        foreach (var copies in rows.GroupBy(row => row.Change.Key).OrderBy(copies => copies.Key))
        {
            if ((!IsDone && copies.Key.CompareTo(_after) > 0) || IsDeleted(copies))
                continue;
            foreach (var (node, change) in copies)
                keys.Add(change.Key).Add(node, change);
        }

        return LackOfFormerOwners(replies);
    }

    private bool IsDeleted(IGrouping<Key, (int Node, Change Change)> copies)
    {
        var deletion = new Change(copies.Key, copies.Max(copy => copy.Change.Version), IsTombstone: true);
        return copies.Count(copy => copy.Change == deletion && sources.Feeds.Owns(copy.Node, copies.Key))
            >= sources.Feeds.Quorum.Ack;
    }

    private NotEnoughReplicas? LackOfFormerOwners(Dictionary<RingMember, ReplicaReply> replies)
    {
        if (_ring.Former is not { } former)
            return null;
        var quorum = sources.Feeds.Quorum;
        var lacking = RangeCoverage.Lacking(
            former, partition => FormerQuorums.Of(_ring, partition, quorum, limits.Replication),
            member => replies[member] is ScannedPage);
        var faults = replies.Where(reply => reply.Value is ReplicaFailed)
            .Select(reply => $"{reply.Key}: {((ReplicaFailed)reply.Value).Reason}");
        return lacking is not { Scanned: var scanned } ? null : new NotEnoughReplicas(
            quorum.Ack, scanned, quorum.From, OutcomeUnknown: false,
            $"keys are moving, and too few of their former owners can be listed: {string.Join("; ", faults)}");
    }
}
