using System.Diagnostics.Metrics;
using KvHttp.Metrics;
using KvMessages.Admin;
using KvTesting.Telemetry;

namespace KvHttp.Tests.Metrics;

public sealed class MeterReaderTests : IDisposable
{
    private readonly Meter _meter = new("test");
    private readonly MeterReader _reader;

    public MeterReaderTests() => _reader = new MeterReader(meter => meter == _meter);

    public void Dispose()
    {
        _reader.Dispose();
        _meter.Dispose();
    }

    [Fact]
    public void A_counter_is_the_sum_of_its_increments()
    {
        var counter = _meter.CreateCounter<int>("kv.things", "{thing}", "Things.");
        counter.Add(2, new KeyValuePair<string, object?>("kind.of", "a"));
        counter.Add(3, new KeyValuePair<string, object?>("kind.of", "a"));
        counter.Add(1, new KeyValuePair<string, object?>("kind.of", "b"));

        Assert.Equal(
            "# HELP kv_things_total Things.\n# TYPE kv_things_total counter\n"
            + "kv_things_total{kind_of=\"a\"} 5\nkv_things_total{kind_of=\"b\"} 1\n",
            Read());
    }

    [Fact]
    public void A_histogram_has_cumulative_buckets()
    {
        var histogram = Durations.Histogram(_meter, "kv.wait", "Waits.");
        foreach (var seconds in new[] { 0.0001, 0.0002, 3, 11 })
            histogram.Record(seconds);

        var samples = ExposedMetrics.Parse(Read()).Samples;

        Assert.Equal(1, samples["kv_wait_seconds_bucket{le=\"0.0001\"}"]);
        Assert.Equal(2, samples["kv_wait_seconds_bucket{le=\"0.00025\"}"]);
        Assert.Equal(3, samples["kv_wait_seconds_bucket{le=\"10\"}"]);
        Assert.Equal(4, samples["kv_wait_seconds_bucket{le=\"+Inf\"}"]);
        Assert.Equal(14.0003, samples["kv_wait_seconds_sum"], tolerance: 1e-9);
    }

    [Fact]
    public void A_series_that_is_no_longer_observed_disappears()
    {
        string[] peers = ["a", "b"];
        _meter.CreateObservableGauge("kv.peer.up", () => peers.Select(peer => OneOf("peer", peer)));
        Assert.Equal(2, ExposedMetrics.Parse(Read()).Samples.Count);

        peers = ["b"];

        Assert.Equal(["kv_peer_up{peer=\"b\"}"], ExposedMetrics.Parse(Read()).Samples.Keys);
    }

    [Fact]
    public void Labels_and_help_are_escaped()
    {
        _meter.CreateObservableGauge("kv.odd", () => OneOf("text", "a\"b\\c\nd"), unit: null, "x\ny\\z");

        Assert.Equal(
            """
            # HELP kv_odd x\ny\\z
            # TYPE kv_odd gauge
            kv_odd{text="a\"b\\c\nd"} 1

            """,
            Read());
    }

    [Fact]
    public void Label_sets_beyond_the_limit_share_one_series()
    {
        var counter = _meter.CreateCounter<long>("kv.many");
        for (var i = 0; i < Metric.MaxSeries + 10; i++)
            counter.Add(1, new KeyValuePair<string, object?>("id", i));

        var samples = ExposedMetrics.Parse(Read()).Samples;

        Assert.Equal(Metric.MaxSeries + 1, samples.Count);
        Assert.Equal(10, samples["kv_many_total{otel_metric_overflow=\"true\"}"]);
    }

    [Fact]
    public void Other_meters_are_ignored()
    {
        using var other = new Meter("test");
        other.CreateCounter<int>("kv.other").Add(1);

        Assert.Equal("", Read());
    }

    [Fact]
    public void Nothing_is_lost_when_many_threads_measure()
    {
        var histogram = Durations.Histogram(_meter, "kv.wait", "Waits.");
        Parallel.For(0, 40_000, i => histogram.Record(1, new KeyValuePair<string, object?>("peer", i % 4)));

        var samples = ExposedMetrics.Parse(Read()).Samples;

        Assert.All(Enumerable.Range(0, 4), peer =>
        {
            Assert.Equal(10_000, samples[$"kv_wait_seconds_count{{peer=\"{peer}\"}}"]);
            Assert.Equal(10_000, samples[$"kv_wait_seconds_sum{{peer=\"{peer}\"}}"]);
        });
    }

    private static Measurement<int> OneOf(string tag, string value) =>
        new(1, new KeyValuePair<string, object?>(tag, value));

    private string Read() => Encoding.UTF8.GetString(_reader.Read());
}
