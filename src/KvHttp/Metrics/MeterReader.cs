using System.Collections.Concurrent;
using System.Diagnostics.Metrics;
using System.Numerics;

namespace KvHttp.Metrics;

/// <summary>Collects measurements from its creation on, and renders them for Prometheus.</summary>
/// <remarks>
/// OpenTelemetry's Prometheus exporter would serve the same series, but it is a beta, and we ship no beta.
/// prometheus-net (8.2) does not serve them. Its meter adapter puts the meter's name before each metric, omits the unit
/// and <c>_total</c>, exports counters as gauges, and still reports a peer that has left. A measurement costs ten times
/// as much there, and four times with a listener of our own over its registry, which would keep half of this folder.
/// </remarks>
internal sealed class MeterReader : IDisposable
{
    private readonly Func<Meter, bool> _isWanted;
    private readonly MeterListener _listener = new();
    private readonly ConcurrentDictionary<string, Metric> _metrics = new(StringComparer.Ordinal);
    private readonly Lock _reading = new();

    public MeterReader(Func<Meter, bool> isWanted)
    {
        _isWanted = isWanted;
        _listener.InstrumentPublished = Listen;
        Listen<byte>();
        Listen<short>();
        Listen<int>();
        Listen<long>();
        Listen<float>();
        Listen<double>();
        Listen<decimal>();
        _listener.Start();
    }

    /// <exception cref="AggregateException">The callback of an observable instrument threw.</exception>
    public byte[] Read()
    {
        var text = new MetricsText();
        lock (_reading)
        {
            foreach (var metric in _metrics.Values)
                metric.BeginReading();
            _listener.RecordObservableInstruments();
            foreach (var metric in _metrics.Values.OrderBy(metric => metric.Name, StringComparer.Ordinal))
                metric.WriteTo(text);
        }

        return text.ToUtf8();
    }

    public void Dispose() => _listener.Dispose();

    private void Listen(Instrument instrument, MeterListener listener)
    {
        if (!_isWanted(instrument.Meter))
            return;
        var metric = new Metric(instrument);
        listener.EnableMeasurementEvents(instrument, _metrics.GetOrAdd(metric.Name, metric));
    }

    private void Listen<T>()
        where T : struct, INumber<T> => _listener.SetMeasurementEventCallback<T>(
            static (_, value, tags, metric) => ((Metric)metric!).Record(double.CreateChecked(value), tags));
}
