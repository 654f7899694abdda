namespace KvHistory.Watches;

/// <summary>
/// Turns the watchers' notices into quorum reads, which the other checkers then judge among all operations. An event is
/// a read of its key. A <c>synced</c> or a 304 is a read of every key that it concerns, answered from the watcher's
/// copy. So a missed change shows at once, before a later write or a reset can hide it.
/// </summary>
public sealed class WatchReads
{
    /// <summary>The status of the reads that are answered from a copy.</summary>
    public const int FromCopy = 304;

    private readonly int _from;
    private readonly ILookup<(string Key, string? Value), Operation> _puts;
    private readonly Dictionary<string, long[]> _ends;

    /// <param name="operations">Operations of all keys.</param>
    /// <param name="from">The replicas of a key; a watch reads a majority of them.</param>
    public WatchReads(IReadOnlyCollection<Operation> operations, int from)
    {
        _from = from;
        _puts = operations.Where(put => put.Kind == OperationKind.Put).ToLookup(put => (put.Key, put.Value));
        _ends = operations.GroupBy(operation => operation.Key, operation => operation.End)
            .ToDictionary(ofKey => ofKey.Key, ofKey => ofKey.Order().ToArray());
    }

    /// <param name="notices">Notices of any watchers, in the order of their arrival.</param>
    public IReadOnlyList<Operation> Of(IEnumerable<WatchNotice> notices) =>
        [.. notices.GroupBy(notice => notice.Client).SelectMany(own => OfEvents(own).Concat(OfCopy(own)))];

    /// <summary>
    /// A stream may have read long before it sends, but not before the value was put, nor before its previous read of
    /// the key. These bounds also keep the reads of a long connection from being concurrent all at once.
    /// </summary>
    private IEnumerable<Operation> OfEvents(IEnumerable<WatchNotice> notices)
    {
        var last = new Dictionary<string, Operation>();
        foreach (var notice in notices.Where(notice => notice.IsRead))
        {
            var before = last.GetValueOrDefault(notice.Key);
            var read = Read(notice, notice.Key, notice.Item, Math.Max(notice.Since, before?.Start ?? 0));
            if (before is null || read with { End = before.End, Clocks = before.Clocks } != before)
                yield return last[notice.Key] = read;
        }
    }

    /// <summary>A stream's key is read again only after a reset, or if an operation on it has ended since.</summary>
    private IEnumerable<Operation> OfCopy(IEnumerable<WatchNotice> notices)
    {
        var copy = new WatchCopy();
        var judged = long.MinValue;
        foreach (var notice in notices)
        {
            copy.Apply(notice);
            if (notice.Kind == NoticeKind.Reset)
                judged = long.MinValue;
            if (notice.Kind == NoticeKind.Unchanged)
                yield return Read(notice, notice.Key, copy[notice.Key], notice.Since) with { Status = FromCopy };
            if (notice.Kind != NoticeKind.Synced || notice.Since <= judged)
                continue;
            // An expired value stays in a stream's copy until it is swept.
            var synced = notice with { Clocks = notice.Clocks with { Earliest = 0 } };
            foreach (var key in _ends.Keys.Where(key => synced.Concerns(key) && AnyEnds(key, judged, synced.Since)))
                yield return Read(synced, key, copy[key], synced.Since) with { Status = FromCopy };
            judged = notice.Since;
        }
    }

    private bool AnyEnds(string key, long from, long until)
    {
        var index = Array.BinarySearch(_ends[key], from);
        return _ends[key].AsSpan(index < 0 ? ~index : index) is [var first, ..] && first < until;
    }

    private Operation Read(WatchNotice notice, string key, RangeItem? item, long since) => new()
    {
        Client = notice.Client,
        Node = notice.Node,
        Kind = OperationKind.Get,
        Key = key,
        Value = item?.Value,
        Ack = (_from / 2) + 1,
        From = _from,
        Outcome = Outcome.Acknowledged,
        Start = Math.Clamp(_puts[(key, item?.Value)].FirstOrDefault()?.Start ?? since, since, notice.At),
        End = notice.At,
        Version = item?.Version,
        ExpiresAt = item?.ExpiresAt,
        Clocks = notice.Clocks,
    };
}
