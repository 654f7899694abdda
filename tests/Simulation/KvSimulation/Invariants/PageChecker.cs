namespace KvSimulation.Invariants;

/// <summary>
/// Checks that the nodes' pages bear out each chunk of a range over the ring. A range that merges too few of them harms
/// a client only if just those nodes have missed a write.
/// </summary>
internal sealed class PageChecker(RingLedger ledger, Quorums quorums, Tally reached)
{
    /// <summary>
    /// At each key that a chunk shows or passes, the pages since the request began cover a quorum of every partition,
    /// since any key might have been there. The key's own quorum has sent nothing that contradicts the chunk.
    /// </summary>
    public IEnumerable<string> Objections()
    {
        var known = ledger.Committed.Keys.Where(key => !key.IsHidden).ToList();
        return
            from told in ledger.Pages.Told
            let pages = ledger.Pages.Sent.Between(told.Node, told.Start, told.End).ToList()
            let keys = known.Where(told.Spans).Union(told.Chunk.Entries.Select(entry => entry.Key))
            from lack in LacksOf(told, pages, keys).Take(1)
            select $"{told} {lack}";
    }

    private IEnumerable<string> LacksOf(ToldChunk told, List<SentPage> pages, IEnumerable<Key> keys)
    {
        reached.Add("replica: page judged");
        List<SentPage>? sufficient = null;
        foreach (var key in keys)
        {
            var shown = told.Chunk.Entries.FirstOrDefault(entry => entry.Key.Equals(key));
            var covering = pages.FindAll(page => page.Covers(key));
            if (sufficient?.SequenceEqual(covering) != true
                && !HaveQuorums(told, covering, Enumerable.Range(0, Key.Partitions)))
                yield return $"passes '{key}', but no quorum of every partition has sent a page there";
            // A view's images take the place of what the pages hold.
            else if (told.Request.Listing?.View is null && !IsBorneOut(told, key, shown, covering))
                yield return $"shows '{key}' as {Row.Of(shown)}, but the pages of no quorum bear that out";
            sufficient = covering;
        }
    }

    /// <param name="shown">Null = the chunk passes the key.</param>
    private bool IsBorneOut(ToldChunk told, Key key, Entry? shown, List<SentPage> pages)
    {
        var rows = pages.ConvertAll(page => page.RowOf(key)).OfType<Entry>().ToList();
        // A quorum read has resolved the intent, and is no page.
        if (rows.Exists(row => row.Intent is not null))
            return true;
        if (shown is not null && !rows.Exists(row => row.Version == shown.Version && !row.IsTombstone))
            return false;
        var winner = shown?.Version
            ?? rows.Where(row => row.IsTombstone || row.ExpiresAt is not null).Max(row => (Version?)row.Version)
            ?? Version.None;
        // What a node has left out may be newer than a value, and is no value itself.
        var agreeing = pages.FindAll(page =>
            page.RowOf(key) is { } row ? row.Version <= winner : shown is null || !page.MayOmit(key));
        return HaveQuorums(told, agreeing, [key.Partition]);
    }

    /// <summary>Former owners purge rows after a catch-up, so pages from both sides of its end do not mix.</summary>
    private bool HaveQuorums(ToldChunk told, List<SentPage> pages, IEnumerable<int> partitions) =>
        pages.Select(page => page.Source).GroupBy(source => source.Placement!.IsCatchingUp).Any(side =>
            Quorums.InOneEra(side, (placement, nodes) =>
                partitions.All(partition => quorums.HasQuorum(placement, nodes, partition, told.Request.Quorum.From))));
}
