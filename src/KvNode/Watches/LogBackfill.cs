using KvMessages;
using KvMessages.Client;
using KvMessages.Replica;
using KvNode.Ring;

namespace KvNode.Watches;

/// <summary>Resumes a stream: reads each node's log from the token's cursor up to that of the shared feed.</summary>
internal sealed class LogBackfill : IBackfill
{
    private const string Gap = "the token's position is no longer in the change log";

    private readonly KeyPrefix _prefix;
    private readonly WatchSources _sources;
    private readonly Dictionary<RingMember, (ChangeCursor After, long UpTo)> _unread = [];

    public LogBackfill(KeyPrefix prefix, WatchSources sources, Dictionary<int, ChangeCursor> token)
    {
        (_prefix, _sources) = (prefix, sources);
        foreach (var feed in sources.Followed)
        {
            var after = token.GetValueOrDefault(feed.Member.Ordinal);
            if (after.Log != feed.Cursor.Log || after.Position > feed.Cursor.Position)
                sources.LeaveOut(feed.Member.Ordinal, Gap);
            else if (after != feed.Cursor)
                _unread[feed.Member] = (after, feed.Cursor.Position);
        }
    }

    public bool IsDone => _unread.Count == 0;

    public Dictionary<RingMember, ReplicaRequest> NextPage(HashRing ring) => _unread.ToDictionary(
        log => log.Key, ReplicaRequest (log) => new ReadChanges(ChangeFilter.Of(_prefix), log.Value.After));

    public NotEnoughReplicas? Take(Dictionary<RingMember, ReplicaReply> replies, DirtyKeys keys)
    {
        foreach (var (member, reply) in replies)
        {
            _unread.Remove(member, out var log);
            if (reply is not Changes { IsGap: false } page)
            {
                _sources.LeaveOut(member.Ordinal, (reply as ReplicaFailed)?.Reason ?? Gap);
                continue;
            }

            foreach (var change in page.Entries)
            {
                if (_prefix.Matches(change.Key) && _sources.Feeds.Owns(member.Ordinal, change.Key))
                    keys.Add(change.Key).Add(member.Ordinal, change);
            }

            if (page.Next.Position < log.UpTo)
                _unread[member] = (page.Next, log.UpTo);
        }

        return null;
    }
}
