using HdrHistogram;

namespace KvBench.Comparison;

/// <summary>What one side did under one load, summed over its windows. Failed requests count only as such.</summary>
/// <param name="entries">How many entries a request counts as.</param>
internal sealed class Tally(int entries)
{
    private readonly LongHistogram _latencies = new(TimeSpan.TicksPerHour, numberOfSignificantValueDigits: 3);
    private readonly List<double> _rates = [];
    private readonly Dictionary<string, int> _failures = [];

    private long _stored;
    private TimeSpan _length;
    private TimeSpan _servers;
    private TimeSpan _generator;

    /// <summary>Entries a second.</summary>
    public double Rate => _stored / _length.TotalSeconds;

    /// <summary>Entries a second in each window.</summary>
    public IReadOnlyList<double> Rates => _rates;

    /// <summary>How many requests failed for each reason.</summary>
    public IReadOnlyDictionary<string, int> Failures => _failures;

    /// <summary>Processor time of all servers for an entry, in microseconds.</summary>
    public double ServerTime => _servers.TotalMicroseconds / _stored;

    /// <summary>Processor time of the load generator for an entry, in microseconds.</summary>
    public double GeneratorTime => _generator.TotalMicroseconds / _stored;

    /// <summary>Of a whole request, in milliseconds; NaN if none has succeeded.</summary>
    public double Latency(double percentile) => _stored == 0
        ? double.NaN
        : TimeSpan.FromTicks(_latencies.GetValueAtPercentile(percentile)).TotalMilliseconds;

    public void AddSuccess(TimeSpan latency) => _latencies.RecordValue(latency.Ticks);

    public void AddFailure(string reason) => _failures[reason] = _failures.GetValueOrDefault(reason) + 1;

    public void EndWindow(TimeSpan length, TimeSpan generator)
    {
        var stored = _latencies.TotalCount * entries;
        _rates.Add((stored - _stored) / length.TotalSeconds);
        _stored = stored;
        _length += length;
        _generator += generator;
    }

    public void ChargeServers(TimeSpan processor) => _servers += processor;
}
