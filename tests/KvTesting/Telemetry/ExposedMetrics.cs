using System.Globalization;
using System.Text.RegularExpressions;

namespace KvTesting.Telemetry;

/// <summary>
/// Reads Prometheus' text format, and fails on what Prometheus would refuse or misunderstand: a sample without its
/// metric's help and type, a series twice, a histogram that is not cumulative.
/// </summary>
public sealed partial class ExposedMetrics
{
    private readonly Dictionary<string, string> _types = [];
    private readonly Dictionary<string, double> _samples = [];
    private string? _current;

    public static ExposedMetrics Parse(string text)
    {
        var metrics = new ExposedMetrics();
        Assert.EndsWith("\n", text);
        foreach (var line in text[..^1].Split('\n'))
            metrics.Add(line);
        foreach (var (name, type) in metrics._types)
            metrics.Check(name, type);
        return metrics;
    }

    /// <summary>By name: counter, gauge or histogram.</summary>
    public IReadOnlyDictionary<string, string> Types => _types;

    /// <summary>By name and labels, as they are written.</summary>
    public IReadOnlyDictionary<string, double> Samples => _samples;

    /// <summary>Every name that a query can have: a histogram has three.</summary>
    public IEnumerable<string> Names => _types.SelectMany(metric => metric.Value == "histogram"
        ? new[] { $"{metric.Key}_bucket", $"{metric.Key}_sum", $"{metric.Key}_count" }
        : [metric.Key]);

    private void Add(string line)
    {
        if (Help().Match(line) is { Success: true } help)
        {
            _current = help.Groups["name"].Value;
            Assert.False(_types.ContainsKey(_current), $"{_current} begins twice");
        }
        else if (Type().Match(line) is { Success: true } type)
        {
            Assert.Equal(_current, type.Groups["name"].Value);
            _types.Add(_current!, type.Groups["type"].Value);
        }
        else
        {
            AddSample(line);
        }
    }

    private void AddSample(string line)
    {
        var sample = Sample().Match(line);
        Assert.True(sample.Success, $"no sample: '{line}'");
        var name = sample.Groups["name"].Value;
        var suffixes = _types[_current!] == "histogram" ? new[] { "_bucket", "_sum", "_count" } : [""];
        Assert.Contains(name, suffixes.Select(suffix => _current + suffix));
        var series = name + sample.Groups["labels"].Value;
        Assert.True(_samples.TryAdd(series, NumberOf(sample.Groups["value"].Value)), $"{series} is there twice");
    }

    private static double NumberOf(string value) => value switch
    {
        "+Inf" => double.PositiveInfinity,
        "-Inf" => double.NegativeInfinity,
        _ => double.Parse(value, CultureInfo.InvariantCulture),
    };

    private void Check(string name, string type)
    {
        Assert.Equal(type == "counter", name.EndsWith("_total", StringComparison.Ordinal));
        if (type != "histogram")
            return;
        var series = _samples.Where(sample => sample.Key.StartsWith($"{name}_bucket{{", StringComparison.Ordinal))
            .GroupBy(sample => Bound().Replace(sample.Key[$"{name}_bucket".Length..], ""));
        foreach (var buckets in series)
        {
            var counts = buckets.Select(bucket => bucket.Value).ToList();
            Assert.Equal(counts.Order(), counts);
            Assert.EndsWith("le=\"+Inf\"}", buckets.Last().Key);
            var labels = buckets.Key == "{}" ? "" : buckets.Key;
            Assert.Equal(counts[^1], _samples[$"{name}_count{labels}"]);
            Assert.Contains($"{name}_sum{labels}", _samples);
        }
    }

    [GeneratedRegex("^# HELP (?<name>[a-zA-Z_:][a-zA-Z0-9_:]*) .+$")]
    private static partial Regex Help();

    [GeneratedRegex("^# TYPE (?<name>[a-zA-Z_:][a-zA-Z0-9_:]*) (?<type>counter|gauge|histogram)$")]
    private static partial Regex Type();

    [GeneratedRegex(
        """^(?<name>[a-zA-Z_:][\w:]*)(?<labels>\{([a-zA-Z_]\w*="([^"\\\n]|\\["\\n])*",?)+\})? (?<value>\S+)$""",
        RegexOptions.ECMAScript)]
    private static partial Regex Sample();

    [GeneratedRegex(",?le=\"[^\"]*\"")]
    private static partial Regex Bound();
}
