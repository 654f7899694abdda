namespace KvNode.Ranges;

/// <summary>What a range asks of each node, and what it takes from the answers.</summary>
/// <param name="quotas">One for each node; null for a local range.</param>
/// <param name="now">The time at which expiry is judged, in milliseconds since the Unix epoch.</param>
internal sealed class PageOrders(
    RangeEntities request, RangeMerge merge, PageQuota[]? quotas, RangeSettings settings, long now)
{
    /// <summary>
    /// The live keys that a replica sends of each folder. Two, so that a missed deletion of the first costs no further
    /// round.
    /// </summary>
    public const int LiveKeysOfFolder = 2;

    /// <summary>A short run is sent whole: that costs less than the risk of another round.</summary>
    private int DeadKeysOfRun => 1 + Math.Min(settings.ScanLimit / 1000, 15);

    private bool KeysOnly => request.Listing is { KeysOnly: true };

    public bool WantsPage(int source) => merge.WantsPage(source, quotas?[source].WasTooSmall == true);

    /// <param name="after">Where a node without a position begins; null = at the range's start.</param>
    public ScanPage NextOf(int source, Key? after)
    {
        var position = merge.PositionOf(source) ?? after;
        var detail = merge.DetailOf(source);
        var filter = quotas is null
            ? null
            : new ScanFilter(now, DeadKeysOfRun * detail, LiveKeysOfFolder * detail, request.Listing?.Folders);
        return new ScanPage(
            position ?? request.Start, AfterStart: position is not null && !merge.IncludesPosition(source), request.End,
            LiveAt: request.IsCluster ? null : now, MaxEntries(source, filter), MaxBytes(source))
        {
            KeysOnly = KeysOnly || SendsOnlyVersions(source),
            OmitsLargeValues = merge.OmitsValues(source),
            WantsSizes = request.Listing is { KeysOnly: true, WantsSizes: true },
            ScanFilter = filter,
        };
    }

    public void Add(int source, ScannedPage page)
    {
        merge.Add(source, page);
        quotas?[source] = quotas[source].After(page.Entries.Count);
    }

    /// <summary>
    /// An export saves the traffic of all values. Other listings are in a hurry, and get the small ones from every
    /// node: on a busy prefix, another node often has a newer entry, whose value would cost a further round.
    /// </summary>
    private bool SendsOnlyVersions(int source) => merge.OmitsValues(source) && request.WaitsForAll;

    /// <summary>Whatever its share of the keys, a node may have some in every folder.</summary>
    private int MaxEntries(int source, ScanFilter? filter)
    {
        var left = Math.Min(merge.Left, int.MaxValue);
        var ofFolders = filter is { Folders: not null } ? left * filter.LiveKeys : 0;
        return (int)Math.Clamp(ofFolders, quotas?[source].Entries(merge.Left) ?? left, int.MaxValue);
    }

    private int MaxBytes(int source)
    {
        // The node then reads as many values as fill the listing's page.
        if (SendsOnlyVersions(source))
            return Math.Clamp(settings.Listing.PageSize / PageDraft.SkippedPages, 1, settings.ChunkSize);
        // Without values, fewer bytes would save no traffic, and only end the node's scan sooner.
        return quotas is null || KeysOnly ? settings.ChunkSize : quotas[source].Bytes;
    }
}
