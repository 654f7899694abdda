using System.Collections.Immutable;
using System.Globalization;

namespace KvNode.Clock;

/// <summary>The <see cref="ProvisionalSpan"/>s of a node, oldest first. Immutable, and stored as text.</summary>
/// <remarks>
/// If the node stops before it reaches a peer, its next run dates the writes by the wall clock that they were made
/// under. If that clock was ahead, they may beat later writes, and if it was behind, their ttl ends early. If that date
/// is after the next start, they are dated to the last contact with a peer, and lose to anything written since.
/// <para>If the first peer's clock is far behind, and no majority is known, that peer's time counts, and the writes may
/// lose to earlier ones. If the spans are missing, as in a backup that was taken meanwhile, the writes keep their
/// provisional versions.</para>
/// </remarks>
/// <param name="node">The node's ordinal in the ring.</param>
internal sealed class ProvisionalSpans(int node, ImmutableArray<ProvisionalSpan> spans)
{
    /// <summary>
    /// A node that keeps restarting forgets its oldest spans. Their entries keep their provisional versions, and look
    /// older than they are.
    /// </summary>
    private const int Capacity = 32;

    /// <summary>Some entries still have to be restamped.</summary>
    public bool IsPending { get; } = spans.Any(span => span.Stage == ProvisionalStage.Settled);

    public bool HasOpen { get; } = spans.Any(span => span.Stage == ProvisionalStage.Open);

    /// <summary>Like <see cref="IsPending"/>, for the spans that began before this time in milliseconds.</summary>
    public bool IsPendingBefore(long from) =>
        spans.Any(span => span.Stage == ProvisionalStage.Settled && span.From < from);

    /// <summary>All restamped versions are below this, in milliseconds.</summary>
    public long End => spans.Where(span => span.Stage != ProvisionalStage.Open)
        .Select(span => span.To + span.Shift).DefaultIfEmpty().Max();

    /// <exception cref="FormatException">The text is not a list of spans.</exception>
    public static ProvisionalSpans Parse(int node, string? text) => new(
        node,
        [
            .. (text ?? "").Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => line.Split(' '))
                .Select(SpanOf),
        ]);

    public override string ToString() => string.Concat(spans.Select(span => string.Create(
        CultureInfo.InvariantCulture,
        $"{span.From} {span.To} {span.Shift} {span.Stage} {span.Lag}{(span.SavesEnd ? " saves-end" : "")}\n")));

    /// <summary>The final version for a provisional one; null = the version is in no settled span.</summary>
    public Version? TimeOf(Version version) => SettledSpanOf(version)?.Timed(version);

    /// <summary>The entry with its final version and expiry; unchanged if it is in no settled span.</summary>
    public Entry Timed(Entry entry) => SettledSpanOf(entry.Version)?.Timed(entry) ?? entry;

    /// <summary>Closes the span that was in use when the previous run ended.</summary>
    /// <param name="ceiling">No version was above this, in milliseconds.</param>
    public ProvisionalSpans Close(long ceiling) => With(spans.Select(span =>
        span.To == ProvisionalSpan.NoEnd ? span with { To = Math.Max(span.From, ceiling) + 1 } : span));

    /// <summary>
    /// Drops the open spans that an earlier release ended without saving that. An ordinary version of this node, with
    /// its even counter, shows that the spans before it are over.
    /// </summary>
    /// <param name="stored">Is read only if there may be such a span.</param>
    public ProvisionalSpans WithoutEnded(IEnumerable<Version> stored)
    {
        if (spans.LastOrDefault(span => span.MayHaveEnded) is not { } last)
            return this;
        var newest = 0L;
        foreach (var version in stored.Where(version => version.Node == node && int.IsEvenInteger(version.Counter)))
        {
            newest = Math.Max(newest, version.Milliseconds);
            if (newest >= last.From)
                break;
        }

        return With(spans.Where(span => !span.MayHaveEnded || span.From > newest));
    }

    /// <param name="shift">The shift according to the local wall clock.</param>
    public ProvisionalSpans Begin(long from, long shift)
    {
        var kept = spans;
        while (kept.Length >= Capacity)
            kept = kept.Remove(kept.FirstOrDefault(span => span.Stage == ProvisionalStage.Done) ?? kept[0]);
        var open = new ProvisionalSpan(from, ProvisionalSpan.NoEnd, shift, ProvisionalStage.Open) { SavesEnd = true };
        return new ProvisionalSpans(node, kept.Add(open));
    }

    /// <summary>
    /// Fixes the shifts once a peer has answered. This run's start is now known, and with it the real times of its
    /// versions. Earlier runs keep their wall-clock times if those are plausible: they ended before this run began.
    /// </summary>
    /// <param name="last">Milliseconds of the last version.</param>
    /// <param name="shift">Milliseconds from a version of this run to its real time.</param>
    /// <param name="began">When this run began, by the ring's time.</param>
    /// <param name="tolerance">How much a wall clock may be wrong.</param>
    /// <param name="lag">How far the wall clock is behind. Earlier runs are taken to have had the same error.</param>
    public ProvisionalSpans Settle(long last, long shift, long began, long tolerance, long lag = 0)
    {
        var settled = new List<ProvisionalSpan>();
        var limit = began;
        foreach (var span in spans.Reverse())
        {
            var known = span.Stage != ProvisionalStage.Open ? span
                : span.To == ProvisionalSpan.NoEnd
                    ? span with { To = last + 1, Shift = shift, Stage = ProvisionalStage.Settled }
                : span.To + span.Shift > limit + tolerance ? span with { Shift = 0 }
                : span with { Shift = Math.Min(span.Shift, limit - span.To), Stage = ProvisionalStage.Settled };
            // Versions that are not behind their real time need no restamping.
            if (known.Shift <= 0)
                continue;
            settled.Add(span.Stage == ProvisionalStage.Open ? known with { Lag = lag } : known);
            limit = Math.Min(limit, known.From + known.Shift);
        }

        return With(settled.AsEnumerable().Reverse());
    }

    public ProvisionalSpans Finish() => With(spans.Select(span =>
        span.Stage == ProvisionalStage.Settled ? span with { Stage = ProvisionalStage.Done } : span));

    private ProvisionalSpans With(IEnumerable<ProvisionalSpan> changed) => new(node, [.. changed]);

    private ProvisionalSpan? SettledSpanOf(Version version) => version.Node != node ? null
        : spans.LastOrDefault(span => span.Stage != ProvisionalStage.Open && span.Has(version));

    /// <summary>Earlier releases write fewer fields, and skip the others when they read.</summary>
    private static ProvisionalSpan SpanOf(string[] field) =>
        new(Number(field[0]), Number(field[1]), Number(field[2]), Enum.Parse<ProvisionalStage>(field[3]))
        {
            Lag = field.Length > 4 ? Number(field[4]) : 0,
            SavesEnd = field.Length > 5,
        };

    private static long Number(string text) => long.Parse(text, CultureInfo.InvariantCulture);
}
