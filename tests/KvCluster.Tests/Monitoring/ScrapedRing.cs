using System.Collections.Immutable;

namespace KvCluster.Tests.Monitoring;

/// <summary>
/// What Prometheus has scraped from three nodes of a ring, once a minute from minute 0 to 40. Values are in
/// promtool's notation: <c>5+2x3</c> is 5, 7, 9, 11.
/// </summary>
/// <param name="Alerts">The alerts that should fire in the last minute.</param>
internal sealed record ScrapedRing(string Name, params string[] Alerts)
{
    private static readonly int[] Nodes = [0, 1, 2];

    private static readonly Dictionary<string, string> Healthy = new()
    {
        ["up"] = Always(1),
        ["kv_ready"] = Always(1),
        [Verdict("degraded")] = Always(0),
        [Verdict("unavailable")] = Always(0),
        ["kv_node_fault{fault='cannot-write'}"] = Always(0),
        ["kv_node_fault{fault='slow-storage'}"] = Always(0),
        ["kv_peer_up{peer='p'}"] = Always(1),
        ["kv_peer_up{peer='q'}"] = Always(1),
        ["kv_zone_members{ring_zone='a'}"] = Always(2),
        ["kv_zone_members{ring_zone='b'}"] = Always(2),
        ["kv_zone_members_up{ring_zone='a'}"] = Always(2),
        ["kv_zone_members_up{ring_zone='b'}"] = Always(2),
        ["kv_zone_differs"] = Always(0),
        ["kv_requests_total{outcome='ok'}"] = "0+10000x40",
        ["kv_requests_total{outcome='failed'}"] = "0+1x40",
        ["kv_requests_refused_total"] = Always(7),
        ["kv_admission_refusals_total"] = Always(7),
        ["kv_hints_dropped_total{reason='moved'}"] = "0+1x40",
        ["kv_hints_oldest_age_seconds"] = Always(60),
        ["kv_damaged_rows"] = Always(0),
        ["kv_clock_ahead_seconds"] = Always(1),
        ["kv_journal_sync_duration_seconds_bucket{le='0.05'}"] = "0+100x40",
        ["kv_journal_sync_duration_seconds_bucket{le='1'}"] = "0+100x40",
        ["kv_journal_sync_duration_seconds_bucket{le='+Inf'}"] = "0+100x40",
        ["kv_memtable_bytes"] = Always(50),
        ["kv_memtable_limit_bytes"] = Always(100),
        ["kv_disk_free_bytes"] = Always(1000),
        ["kv_disk_floor_bytes"] = Always(100),
        ["kv_disk_full"] = Always(0),
        ["kv_ring_info{version='$ring'}"] = Always(1),
        ["kv_ring_members"] = Always(3),
        ["kv_ring_moving"] = Always(0),
        ["kv_ring_place{place='member'}"] = Always(1),
        ["kv_repair_oldest_age_seconds"] = Always(600),
        ["kv_restore_lost_partitions"] = Always(0),
        ["kv_transfer_active{stage='refilling'}"] = Always(0),
        ["kv_transfer_lost_partitions"] = Always(0),
        ["kv_transfer_remaining_bytes"] = Always(0),
        ["kv_transfer_waiting"] = Always(0),
        ["kv_access_api_key_time_left_seconds"] = Always(15 * 86400),
        ["kv_access_certificate_time_left_seconds"] = Always(30 * 86400),
        ["kv_access_files_rejected"] = Always(0),
    };

    private ImmutableDictionary<(int Node, string Metric), string> Values { get; init; } = Nodes
        .SelectMany(node => Healthy.Keys.Select(metric => (node, metric)))
        .ToImmutableDictionary(series => series, series => Healthy[series.metric]);

    public ScrapedRing With(string metric, int value) => With(metric, Always(value));

    public ScrapedRing With(string metric, string values, int node = 0) =>
        this with { Values = Values.SetItem((node, metric), values) };

    public ScrapedRing WithAll(string metric, int value) =>
        Nodes.Aggregate(this, (ring, node) => ring.With(metric, Always(value), node));

    /// <summary>The verdict of each node in turn; null for one of an older release.</summary>
    public ScrapedRing Judged(params string?[] verdicts) => verdicts.Index().Aggregate(this, (ring, view) =>
        view.Item is { } status
            ? ring.With(Verdict(status), Always(1), view.Index)
            : ring.Without(view.Index, "kv_ring_health").Without(view.Index, "kv_node_fault"));

    /// <summary>Drops the node's metrics with this prefix.</summary>
    public ScrapedRing Without(int node, string prefix = "") => this with
    {
        Values = Values.RemoveRange(
            Values.Keys.Where(at => at.Node == node && at.Metric.StartsWith(prefix, StringComparison.Ordinal))),
    };

    /// <summary>The node reaches neither of its peers.</summary>
    public ScrapedRing Alone(int node) =>
        With("kv_peer_up{peer='p'}", Always(0), node).With("kv_peer_up{peer='q'}", Always(0), node);

    /// <summary>Its targets are deleted after the first scrape.</summary>
    public ScrapedRing Vanishing() =>
        this with { Values = Values.ToImmutableDictionary(at => at.Key, at => $"{at.Value.Split('+')[0]} stale") };

    /// <param name="labels">The labels of the ring, each followed by a comma.</param>
    public IEnumerable<object> Series(string labels) => Values.Select(at =>
    {
        var metric = at.Key.Metric.Replace("$ring", Name, StringComparison.Ordinal).Split('{', '}');
        var target = $"job='kv',{labels}instance='kv-{at.Key.Node}',pod='kv-{at.Key.Node}'";
        return new { series = $"{metric[0]}{{{target},{metric.ElementAtOrDefault(1)}}}", values = at.Value };
    });

    public static string Verdict(string status) => $"kv_ring_health{{status='{status}'}}";

    private static string Always(int value) => $"{value}+0x40";
}
