using System.Collections.Concurrent;
using System.Diagnostics.Metrics;

namespace KvHttp.Metrics;

/// <summary>An instrument as Prometheus sees it: a name, and a series for each set of labels.</summary>
internal sealed class Metric
{
    /// <summary>Bounds memory: beyond this limit, measurements with new labels share one overflow series.</summary>
    public const int MaxSeries = 1_000;

    /// <summary>Default buckets: OpenTelemetry's for HTTP request durations.</summary>
    private static readonly IReadOnlyList<double> UsualBounds =
        [0.005, 0.01, 0.025, 0.05, 0.075, 0.1, 0.25, 0.5, 0.75, 1, 2.5, 5, 7.5, 10];

    private static readonly KeyValuePair<string, object?>[] Overflow = [new("otel.metric.overflow", "true")];

    private readonly ConcurrentDictionary<KeyValuePair<string, object?>[], Tagged> _series =
        new(TagComparer.Instance);

    private readonly ConcurrentDictionary<KeyValuePair<string, object?>[], Tagged>
        .AlternateLookup<ReadOnlySpan<KeyValuePair<string, object?>>> _byTags;

    private readonly string _help;
    private readonly MetricKind _kind;
    private readonly bool _isObserved;
    private readonly IReadOnlyList<double> _bounds;

    /// <summary>The series of the last measurement. Null for an observable instrument, whose series go.</summary>
    private volatile Tagged? _last;

    public Metric(Instrument instrument)
    {
        _byTags = _series.GetAlternateLookup<ReadOnlySpan<KeyValuePair<string, object?>>>();
        _kind = KindOf(instrument);
        _isObserved = instrument.IsObservable;
        _help = instrument.Description ?? instrument.Name;
        _bounds = (instrument as Histogram<double>)?.Advice?.HistogramBucketBoundaries ?? UsualBounds;
        Name = MetricName.Of(instrument.Name, instrument.Unit, _kind == MetricKind.Counter);
    }

    public string Name { get; }

    public void Record(double value, ReadOnlySpan<KeyValuePair<string, object?>> tags)
    {
        // Equal texts are mostly the same object, so comparing them costs far less than hashing them.
        if (_last is { } last && TagComparer.Instance.Equals(tags, last.Tags))
        {
            last.Series.Record(value);
            return;
        }

        if (!_byTags.TryGetValue(tags, out var found))
            found = _series.GetOrAdd(_series.Count < MaxSeries ? tags.ToArray() : Overflow, NewSeries);
        found.Series.Record(value);
        if (!_isObserved)
            _last = found;
    }

    /// <summary>
    /// Clears the series of an observable instrument, so that labels it no longer reports (a peer that left) disappear.
    /// </summary>
    public void BeginReading()
    {
        if (_isObserved)
            _series.Clear();
    }

    /// <summary>Writes the header even without a series, so that users can discover the metric.</summary>
    public void WriteTo(MetricsText text)
    {
        text.Header(Name, _help, _kind);
        foreach (var (labels, series) in _series
            .Select(one => (Labels: LabelsOf(one.Key), one.Value.Series))
            .OrderBy(one => one.Labels, StringComparer.Ordinal))
        {
            series.WriteTo(text, Name, labels);
        }
    }

    private static MetricKind KindOf(Instrument instrument)
    {
        var type = instrument.GetType().GetGenericTypeDefinition();
        return type == typeof(Counter<>) || type == typeof(ObservableCounter<>) ? MetricKind.Counter
            : type == typeof(Histogram<>) ? MetricKind.Histogram
            : MetricKind.Gauge;
    }

    private static string LabelsOf(KeyValuePair<string, object?>[] tags) =>
        string.Join(',', tags.Select(tag => MetricsText.Label(MetricName.Label(tag.Key), tag.Value)));

    private Tagged NewSeries(KeyValuePair<string, object?>[] tags) =>
        new(tags, _kind == MetricKind.Histogram ? new HistogramSeries(_bounds) : new SumSeries());

    private sealed record Tagged(KeyValuePair<string, object?>[] Tags, MetricSeries Series);
}
