using KvMessages.Replica;

namespace KvSimulation.Invariants;

/// <summary>The pages of ranges that nodes have sent to coordinators, and what those have made of them.</summary>
internal sealed class PageLedger
{
    /// <summary>By the address of the coordinator's node.</summary>
    public Timelines<string, SentPage> Sent { get; } = new(page => page.Source);

    public List<ToldChunk> Told { get; } = [];

    public void OnSent(SentPage page)
    {
        if (page.Source.Asker is { } asker)
            Sent.Add(asker, page);
    }
}

/// <summary>A chunk of a range over the ring, or a page of a listing, as its client has got it.</summary>
/// <param name="Node">The address of the coordinator's node.</param>
/// <param name="Start">When the request has reached that node, in ticks.</param>
/// <param name="End">When the client has got the chunk, in ticks.</param>
/// <param name="After">The last key of the request's earlier chunks; null = they had none.</param>
internal sealed record ToldChunk(string Node, long Start, long End, RangeEntities Request, Key? After, RangeChunk Chunk)
{
    /// <summary>Whether it says that the key is absent, unless that is among its entries.</summary>
    public bool Spans(Key key)
    {
        var after = After ?? (Request.Listing is { AfterStart: true } ? Request.Start : null);
        var isBegun = after is null ? key.CompareTo(Request.Start) >= 0 : key.CompareTo(after) > 0;
        var isWithin = Chunk is { IsLast: true, Next: null }
            ? Request.End is null || key.CompareTo(Request.End) < 0
            : (Chunk.Next ?? Chunk.Entries.LastOrDefault()?.Key) is { } last && key.CompareTo(last) <= 0;
        return isBegun && isWithin && Request.Listing?.Folders?.FolderOf(key) is null;
    }

    public override string ToString() =>
        $"{new TimeSpan(Start).TotalMilliseconds:F3}..{new TimeSpan(End).TotalMilliseconds:F3} ms {Node}: "
        + $"a page of the range {Request.Start}..{Request.End}";
}

/// <summary>One node's answer to a <see cref="ScanPage"/>.</summary>
internal sealed record SentPage(Source Source, ScanPage Request, ScannedPage Page)
{
    /// <summary>Whether the key's place lies within the page.</summary>
    public bool Covers(Key key) => key.CompareTo(Request.Start) >= (Request.AfterStart ? 1 : 0)
        && (Page.Next is { } next ? key.CompareTo(next) <= 0 : Request.End is null || key.CompareTo(Request.End) < 0);

    /// <returns>Null if the page has no entry of the key.</returns>
    public Entry? RowOf(Key key) => Page.Entries.FirstOrDefault(entry => entry.Key.Equals(key));

    /// <summary>Whether the node may have left out a row of the key: in a run of dead ones, or in a folder.</summary>
    public bool MayOmit(Key key)
    {
        if (Page.Omissions is not { } omissions || RowOf(key) is not null)
            return false;
        var before = Page.Entries.Count(entry => entry.Key.CompareTo(key) < 0);
        if (omissions.Runs.Contains(before) && omissions.Partitions.Contains(key.Partition))
            return true;
        return omissions.Cuts.Contains(before - 1) && Request.ScanFilter!.Folders is { } folders
            && Equals(folders.FolderOf(key), folders.FolderOf(Page.Entries[before - 1].Key));
    }
}
