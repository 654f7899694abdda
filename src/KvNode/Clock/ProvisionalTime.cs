using KvNode.Lifecycle;

namespace KvNode.Clock;

/// <summary>
/// Stands in for the wall clock until a node has heard from a peer. It starts just above the newest known version and
/// advances steadily, so no node refuses its versions, and their real times can be computed later.
/// </summary>
/// <remarks>
/// If the wall clock has stepped back, the node continues from its saved time. If that is more than <c>max-drift</c>
/// behind its ceiling, writes get 503 until a peer supplies the time.
/// </remarks>
internal sealed class ProvisionalTime
{
    private readonly ILoneStore _store;
    private volatile ProvisionalSpans _spans;

    /// <summary>The spans as last saved. Only their settled shifts may be visible to other nodes.</summary>
    private volatile ProvisionalSpans _known;

    private long _from;
    private long _begunAt;
    private long _wallAtBegin;

    /// <param name="node">The node's ordinal in the ring.</param>
    /// <param name="ceiling">The ceiling of the previous run, in milliseconds.</param>
    /// <exception cref="IOException">The spans of earlier runs cannot be read.</exception>
    /// <exception cref="InvalidDataException">They are damaged.</exception>
    public ProvisionalTime(ILoneStore store, int node, long ceiling)
    {
        _store = store;
        _known = _spans = ProvisionalSpans.Parse(node, store.Load()).Close(ceiling);
    }

    public bool IsBegun => Volatile.Read(ref _from) > 0;

    /// <summary>
    /// Some entries still have to be restamped, or the end of a span has to be saved. The next run would extend a span
    /// that is left open to its ceiling, and restamp ordinary writes.
    /// </summary>
    public bool IsPending => _spans.IsPending || (_known.HasOpen && !_spans.HasOpen);

    /// <summary>Entries of earlier runs have to be restamped too, and their keys are unknown.</summary>
    public bool HasFormer => _spans.IsPendingBefore(IsBegun ? _from : ProvisionalSpan.NoEnd);

    /// <summary>All restamped versions are below this, in milliseconds.</summary>
    public long End => _spans.End;

    /// <summary>Milliseconds; 0 before the first version.</summary>
    public long Now(long steady) => IsBegun ? _from + steady - _begunAt : 0;

    /// <summary>What the wall clock would show if it had not been set since the first version; null before.</summary>
    public long? WallClock(long steady) => IsBegun ? _wallAtBegin + steady - _begunAt : null;

    /// <summary>See <see cref="ProvisionalSpans.WithoutEnded"/>. Call it before any write or peer is served.</summary>
    public void DropEnded(IEnumerable<Version> stored) => _spans = _spans.WithoutEnded(stored);

    /// <summary>Begins a span before the first version is stamped. Returns once the span is saved.</summary>
    /// <param name="last">Milliseconds of the newest version that is known; 0 = there is none.</param>
    /// <param name="wall">The wall clock. With no known version the span starts at half of it, which is safely in the
    /// past and differs at each first start.</param>
    /// <param name="steady">What the monotonic clock shows.</param>
    /// <exception cref="IOException">It cannot be saved.</exception>
    public void Begin(long last, long wall, long steady)
    {
        var from = Math.Max(1, last == 0 ? wall / 2 : last + 1);
        var spans = _spans.Begin(from, wall - from);
        _store.Save(spans.ToString());
        _known = _spans = spans;
        (_begunAt, _wallAtBegin) = (steady, wall);
        Volatile.Write(ref _from, from);
    }

    /// <summary>Computes the settled spans once the time is known, without adopting them.</summary>
    /// <param name="last">Milliseconds of the last version.</param>
    /// <param name="lag">See <see cref="ProvisionalSpan.Lag"/>.</param>
    public ProvisionalSpans Settled(long last, long now, long steady, long tolerance, long lag) =>
        // The last version is ahead of provisional time if it had to supersede an entry seen meanwhile.
        _spans.Settle(last, now - Math.Max(last, Now(steady)), now - steady, tolerance, lag);

    public void Settle(ProvisionalSpans settled) => _spans = settled;

    /// <summary>Saves the settled spans, so that <see cref="TimeOf"/> and later runs give the same times.</summary>
    /// <exception cref="IOException">They cannot be saved.</exception>
    public void Save()
    {
        var spans = _spans;
        _store.Save(spans.ToString());
        _known = spans;
    }

    /// <summary>Records that all entries are restamped.</summary>
    /// <exception cref="IOException">It cannot be saved.</exception>
    public void Finish(IWriteBarrier barrier)
    {
        var finished = _spans.Finish();
        barrier.AfterSync(() => _store.Save(finished.ToString()));
        _known = _spans = finished;
    }

    /// <inheritdoc cref="ProvisionalSpans.TimeOf"/>
    public Version? TimeOf(Version version) => _known.TimeOf(version);

    /// <inheritdoc cref="ProvisionalSpans.Timed"/>
    public Entry Timed(Entry entry) => _known.Timed(entry);
}
