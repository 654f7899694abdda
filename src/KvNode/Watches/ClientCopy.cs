namespace KvNode.Watches;

/// <summary>
/// The little that a stream remembers of its client's copy, and the rules for when that must be reset. A listing can
/// mend everything but a key that has left no row: one whose tombstone was collected, or whose copies were all lost.
/// </summary>
/// <param name="synced">From the client's token; without cursors for an empty copy.</param>
internal sealed class ClientCopy(Checkpoint synced, IWatchHost host, WatchLimits limits)
{
    /// <summary>Allows for clocks that differ, slow writes, and a late sweep.</summary>
    private const long MarginMilliseconds = 3_600_000;

    private Checkpoint _synced = synced;
    private (HashRing Ring, Quorum Quorum) _syncedIn = (host.Ring, host.Feeds.Quorum);
    private int _longestTtl = synced.LongestTtl;

    /// <summary>The copy is a follower's, and begins with a snapshot whose values the stream never sees.</summary>
    public required bool IsSaved { get; init; }

    public bool MayHaveExpiringValues => _longestTtl > 0 || IsSaved;

    public void Add(Entry value)
    {
        if (value.ExpiresAt is not { } expiry)
            return;
        var seconds = int.CreateSaturating((expiry - value.Version.Milliseconds) / 1000);
        _longestTtl = Math.Max(_longestTtl, Math.Max(seconds, 1));
    }

    /// <returns>What the token has to say.</returns>
    public Checkpoint Sync(Checkpoint reached)
    {
        _syncedIn = (host.Ring, host.Feeds.Quorum);
        return _synced = reached with { LongestTtl = _longestTtl };
    }

    /// <param name="isHeard">Whether a member's reports have reached the stream, or can.</param>
    public bool CanBeMended(WatchSources sources, Func<WatchSource, bool> isHeard)
    {
        if (host.Ring.Era != _syncedIn.Ring.Era && MayHaveLostKeys())
            return false;
        // Nothing else tells of unsynced writes that a crash has lost, or of an only copy that was rolled back.
        var survivesRestarts = limits.IsDurable && sources.Feeds.Quorum.From > 1;
        if (!survivesRestarts && !sources.HaveMajority(static source => source.HasSameLog))
            return false;

        var collectedBelow = limits.Grace() is { } grace
            ? host.RingTime - (long)grace.TotalMilliseconds + MarginMilliseconds
            : long.MinValue;
        // The tombstone of an expired value is as old as the value. And a follower saves anew rather than get all keys.
        var areTombstonesKept = !IsSaved && _synced.At - 1000L * _longestTtl > collectedBelow;
        // Every owner commits a tombstone before it is collected, so one that reported those is enough.
        return areTombstonesKept || sources.HaveAnOwner(source =>
            isHeard(source) && source.KnownBelow > Version.None && source.KnownBelow.Milliseconds > collectedBelow);
    }

    /// <summary>Where the stream resumes after the owners have changed, or one has lost its data.</summary>
    /// <returns>Null if the copy must be reset.</returns>
    public Dictionary<int, ChangeCursor>? CursorsInNewEra()
    {
        if (MayHaveLostKeys())
            return null;
        var (before, quorum) = _syncedIn;
        var hasSameOwners = quorum == host.Feeds.Quorum && before.State?.Changes == host.Ring.State?.Changes;
        return hasSameOwners ? _synced.Cursors.ExceptBy(Harmed(), cursor => cursor.Key).ToDictionary() : [];
    }

    /// <summary>Each of the client's values was on a majority, since it was read.</summary>
    private bool MayHaveLostKeys()
    {
        var (before, now) = (_syncedIn.Quorum, host.Feeds.Quorum);
        return Harmed().Count() > Math.Min(before.From - before.Ack, now.From - now.Ack);
    }

    /// <summary>The nodes that may lack their data. One without a cursor may have been waiting for a refill.</summary>
    private IEnumerable<int> Harmed()
    {
        var (before, now) = (_syncedIn.Ring, host.Ring);
        var lost = now.State?.Nodes.Where(node => HasLostData(node.Member)).Select(node => node.Ordinal) ?? [];
        return before.Members.Select(member => member.Ordinal).Except(_synced.Cursors.Keys).Union(lost);

        bool HasLostData(RingMember node) => now.LossOf(node) != before.LossOf(node)
            || (now.IsDead(node) && (!before.IsDead(node) || before.Nodes.Contains(node)));
    }
}
