namespace KvNode.Replica;

/// <summary>
/// Decides which part of the index by expiry the <see cref="ExpiryReporter"/> reads. Each step begins with the values
/// that have expired since the last one, and does a limited amount of work. So a mass expiry neither occupies the node,
/// nor delays the report of later expiries. Times are in milliseconds since the Unix epoch.
/// </summary>
/// <param name="pageEntries">The most entries in one read.</param>
/// <param name="stepEntries">A step ends with the page that reaches this many entries.</param>
internal sealed class ExpiryScan(int pageEntries, int stepEntries)
{
    /// <summary>
    /// How long after its expiry a value is reported. The node of a watch must also take it for expired by then, and
    /// may be behind by the error of its clock readings. Otherwise its client has to wait for the sweep.
    /// </summary>
    public const long Delay = 500;

    /// <summary>Any key after this one is at worst reported twice.</summary>
    private static readonly Key LastKey = Key.Of("\U0010FFFF");

    /// <summary>The unread parts of the index, the latest last.</summary>
    private readonly List<(Entry After, long UpTo)> _spans = [];

    private ulong _log;

    /// <summary>The expiries up to this time are reported, or are in the spans.</summary>
    private long _upTo;

    /// <summary>
    /// Starts afresh for a new log, whose watches read the present values themselves. For the same log the scan goes on
    /// where it has stopped, since a stream may resume from there.
    /// </summary>
    public void Serve(ulong log, long now)
    {
        if (log == _log)
            return;
        _log = log;
        _upTo = now - 2 * Delay;
        _spans.Clear();
    }

    /// <param name="sweptUpTo">Unread values that had expired by then are left to the sweep; null = none are.</param>
    /// <param name="read">Is <see cref="Storage.IEntryReader.Expired"/>. If it throws, the next step tries again.
    /// </param>
    /// <param name="tombstones">Receives one for each expired value.</param>
    public void Step(
        long now, long? sweptUpTo, Func<Entry, long, int, IReadOnlyList<Entry>> read, List<Entry> tombstones)
    {
        var upTo = now - Delay;
        _spans.RemoveAll(span => span.UpTo <= sweptUpTo);
        if (upTo > _upTo)
            _spans.Add((Entry.Put(LastKey, Version.None, default, expiresAt: _upTo), upTo));
        // This follows ring time back too, since new values may then expire in a part that was already read.
        _upTo = upTo;

        for (var entries = 0; entries < stepEntries && _spans.Count > 0;)
        {
            var span = _spans[^1];
            var page = read(span.After, span.UpTo, pageEntries);
            tombstones.AddRange(page.Select(static value => value.Expire()));
            entries += page.Count;
            if (page.Count == 0)
                _spans.RemoveAt(_spans.Count - 1);
            else
                _spans[^1] = span with { After = page[^1] };
        }
    }
}
