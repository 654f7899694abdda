using System.Text.Json;
using System.Text.RegularExpressions;

namespace KvNode.MultiNode;

/// <summary>What nodes tell of themselves at <c>/metrics</c>.</summary>
public sealed partial class MetricsSpecs : IDisposable
{
    private const string WithHints = "kv.hints.enabled=on";

    private readonly MetricsClient _client = new();

    public void Dispose() => _client.Dispose();

    [Fact]
    public async Task Three_nodes_after_a_write_to_all_replicas_each_has_measured_its_own_part()
    {
        await using var cluster = await TestCluster.Start(3);
        // A replica with another version of the ring would be asked, and measured, twice.
        await cluster.Nodes.AreFounded();
        var (asked, other) = (cluster[0], cluster[1]);
        Assert.True((await asked.Client.Put("k", "v", "ack=3&from=3")).IsSuccess);

        await Eventually.Holds(
            async () => (await _client.Read(asked)).Samples,
            seen => seen["kv_requests_total{operation=\"put\",outcome=\"ok\"}"] > 0,
            "the request is counted, which follows its response", Eventually.Patience);
        var samples = (await _client.Read(asked)).Samples;
        var others = (await _client.Read(other)).Samples;

        Assert.Equal(1, samples["kv_requests_total{operation=\"put\",outcome=\"ok\"}"]);
        Assert.Equal(0, others["kv_requests_total{operation=\"put\",outcome=\"ok\"}"]);
        Assert.All(
            cluster.Nodes,
            node => Assert.Equal(1, samples[$"kv_replica_request_duration_seconds_count{{peer=\"{node.Address}\"}}"]));
        Assert.Equal(1, samples[$"kv_peer_up{{peer=\"{other.Address}\"}}"]);
        Assert.Equal(3, samples["kv_ring_members"]);
        Assert.True(others["kv_journal_sync_duration_seconds_count"] >= 1);
        Assert.True(others["kv_journal_events_total"] >= 1);
        Assert.True(others["kv_memtable_bytes"] > 0);
    }

    [Fact]
    public async Task A_failing_check_shows_in_the_metric_of_readiness()
    {
        await using var cluster = await TestCluster.Start(1);
        await Eventually.Holds(async () => (await _client.Read(cluster[0])).Samples["kv_ready"] == 1, "it is ready");

        cluster[0].Host.Status.AddCheck(() => "a check fails");

        await Eventually.Holds(async () => (await _client.Read(cluster[0])).Samples["kv_ready"] == 0, "it is not");
    }

    [Fact]
    public async Task Three_nodes_one_stopped_the_one_that_keeps_its_writes_says_so()
    {
        await using var cluster = await TestCluster.Start(3, WithHints);
        var (keeper, stopped) = (cluster[0], cluster[2]);
        await stopped.Stop();
        Assert.True((await keeper.Client.Put("k", "v")).IsSuccess);

        await Eventually.Holds(
            async () => (await _client.Read(keeper)).Samples,
            samples => samples.ContainsKey($"kv_hints_pending{{peer=\"{stopped.Address}\"}}"),
            "a hint is kept for the one that has stopped",
            TimeSpan.FromSeconds(10));

        // A scrape reads one metric after another, so only the next one has all that came before.
        var seen = (await _client.Read(keeper)).Samples;
        Assert.Equal(1, seen["kv_hints_stored_total"]);
        Assert.Equal(0, seen["kv_hints_dropped_total{reason=\"log_full\"}"]);
        Assert.Equal(0, seen[$"kv_peer_up{{peer=\"{stopped.Address}\"}}"]);
    }

    [Fact]
    public async Task Every_metric_that_documents_alerts_and_the_dashboard_name_is_there()
    {
        await using var cluster = await TestCluster.Start(3, WithHints);
        var metrics = await _client.Read(cluster[0]);
        var known = metrics.Names.Concat(metrics.Types.Keys).ToHashSet();

        string[] files = ["reference/metrics.md", "monitoring/kv-rules.yml", "monitoring/kv-dashboard.json"];
        foreach (var file in files)
        {
            var text = await File.ReadAllTextAsync(Path.Combine(Repository.Root, "docs", file));
            var named = MetricNames().Matches(text).Select(match => match.Value).ToHashSet();
            Assert.True(named.Count > 10, $"{file} names only {named.Count} metrics");
            Assert.Empty(named.Except(known).Select(name => $"{file}: {name}"));
            if (file.EndsWith(".json", StringComparison.Ordinal))
                JsonDocument.Parse(text).Dispose();
        }
    }

    /// <summary>Not the beginning of a name with a star for the rest.</summary>
    [GeneratedRegex(@"\b(kv|http_server|kestrel|process|dotnet)_[a-z0-9_]*[a-z0-9]\b(?!_?\*)")]
    private static partial Regex MetricNames();
}
