namespace KvNode.Watches;

/// <summary>Reads the next page of each member's <see cref="WatchSource.Backlog"/>.</summary>
internal sealed class LogBackfill(BackfillContext stream)
{
    private readonly List<(WatchSource Source, LogSpan Span)> _asked =
        [.. stream.Sources.Up.Where(source => source.Backlog is not null).Select(source => (source, source.Backlog!))];

    public Dictionary<RingMember, ReplicaRequest> Requests => _asked.ToDictionary(
        log => log.Source.Feed.Member,
        ReplicaRequest (log) => new ReadChanges(ChangeFilter.Of(stream.Prefix), log.Span.After));

    /// <returns>False if a member has not answered. It keeps its backlog.</returns>
    public bool Take(Dictionary<RingMember, ReplicaReply> replies)
    {
        var pages = new List<Page>();
        foreach (var (source, span) in _asked.Where(log => log.Source.Backlog == log.Span))
        {
            var reply = replies[source.Feed.Member];
            if (reply is Changes { IsGap: false } page)
            {
                pages.Add(new Page(source, span, page));
            }
            else if (reply is Changes)
            {
                source.Miss(span.Lowest, WatchSource.Gap);
                source.EndBacklog();
            }
        }

        Merge(pages);
        return replies.Values.All(reply => reply is Changes);
    }

    /// <summary>Keeps the logs level by their versions, so that the reports of one write meet in one read.</summary>
    private void Merge(List<Page> pages)
    {
        var needsNextPage = false;
        while (pages.MinBy(page => page.Head?.Version ?? Version.None) is { } lowest)
        {
            var (source, span, page) = lowest;
            if (lowest.Head is { } change)
            {
                if (needsNextPage || stream.IsFull)
                    return;
                span.Taken++;
                Add(source.Node, change);
                continue;
            }

            pages.Remove(lowest);
            span.After = page.Next;
            span.Taken = 0;
            if (page.Next.Position < span.UpTo)
                needsNextPage = true;
            else
                source.EndBacklog();
        }
    }

    private void Add(int node, Change change)
    {
        var key = change.Key;
        if (stream.Prefix.Matches(key) && stream.Sources.Feeds.Owns(node, key) && stream.Recent.IsNews(change))
            stream.Keys.AddFound(key).Add(node, change);
    }

    private sealed record Page(WatchSource Source, LogSpan Span, Changes Changes)
    {
        public Change? Head => Span.Taken < Changes.Entries.Count ? Changes.Entries[Span.Taken] : null;
    }
}
