using System.Text.RegularExpressions;

namespace KvCluster.Tests.Monitoring;

public sealed class AlertTests
{
    private const string Degraded = "degraded";
    private const string Unavailable = "unavailable";
    private const string Refilling = "kv_transfer_active{stage='refilling'}";
    private const string Remaining = "kv_transfer_remaining_bytes";
    private const string UpInA = "kv_zone_members_up{ring_zone='a'}";
    private const string UpInB = "kv_zone_members_up{ring_zone='b'}";
    private const string Refusals = "kv_admission_refusals_total";
    private const string AuditDrops = "kv_audit_dropped_records_total";
    private const string TimeLeft = "kv_access_certificate_time_left_seconds";

    private static readonly string Rules = Repository.PathOf("docs/monitoring/kv-rules.yml");

    private static readonly ScrapedRing[] Quiet =
    [
        Ring("healthy"),
        Ring("briefly-not-ready").With("kv_ready", "1+0x37 0 0 0"),
        Ring("part-failed-once").With("kv_part_failures_total{part='flusher'}", "0+0x20 1+0x19"),
        Ring("long-refill").With("kv_ready", 0).With(Refilling, 1).With(Remaining, "900-1x40"),
        Ring("long-restore").With("kv_ready", 0).With("kv_transfer_active{stage='restoring'}", 1)
            .With("kv_transfer_remaining_partitions", "256-1x40"),
        Ring("joiner-awaits-others").With("kv_ready", 0).With("kv_ring_place{place='joining'}", 1)
            .With(Remaining, "900-1x40", node: 1),
        Ring("no-repair-in-a-move").WithAll("kv_ring_moving", 1).With("kv_repair_oldest_age_seconds", 7200),
        Ring("lone-refusals").With(Refusals, "0+1x40"),
        Ring("lone-import").With(Refusals, "0+120x40"),
        Ring("one-burst").With(Refusals, "0+0x34 9000+0x5"),
        Ring("overload-is-over").With(Refusals, "0+600x37 22200+0x2"),
        Ring("old-audit-gap").With(AuditDrops, "0+0x10 7+0x29"),
        Ring("zone-a-degraded").WithAll(UpInA, 1),
        Ring("zone-b-degraded").WithAll(UpInB, 1),
        Ring("one-doubts").Judged(Degraded, "healthy", "healthy"),
        Ring("one-view-differs").With(UpInA, 0).With(UpInB, 1),
    ];

    private static readonly ScrapedRing[] Faulty =
    [
        Ring("all-down", "KvRingDown", "KvNodeDown").WithAll("up", 0),
        Ring("one-down", "KvNodeDown").With("up", 0),
        Ring("degraded", "KvRingDegraded").Judged(Degraded, Degraded, Degraded),
        Ring("unavailable", "KvRingUnavailable").Judged(Unavailable, Unavailable, Unavailable),
        Ring("one-cut-off", "KvRingDegraded", "KvPeerUnreachable").Judged(Unavailable, Degraded, Degraded).Alone(0),
        Ring("one-of-two-views", "KvRingDegraded").Judged(Unavailable, Degraded).Without(2),
        Ring("majority-gone", "KvRingUnavailable", "KvPeerUnreachable").Judged(Unavailable).Alone(0)
            .Without(1).Without(2),
        Ring("cut-off-in-an-upgrade", "KvPeerUnreachable").Judged(Unavailable, null, null).Alone(0)
            .With("kv_peer_up{peer='p'}", "0+0x40", node: 1).With("kv_peer_up{peer='p'}", "0+0x40", node: 2),
        Ring("split-in-an-upgrade", "KvRingUnavailable", "KvPeerUnreachable").Judged(Unavailable, null, null)
            .Alone(0).Alone(1).Alone(2),
        Ring("read-only", "KvStorageFailing").With("kv_node_fault{fault='cannot-write'}", 1),
        Ring("unreadable", "KvStorageFailing").With("kv_node_fault{fault='cannot-read'}", 1),
        Ring("slow-storage", "KvStorageSlow").With("kv_node_fault{fault='slow-storage'}", 1),
        Ring("not-ready", "KvNodeNotReady").With("kv_ready", 0),
        Ring("not-ready-in-a-move", "KvNodeNotReady").With("kv_ready", 0).With(Remaining, "900-1x40"),
        Ring("stuck-refill", "KvNodeNotReady").With("kv_ready", 0).With(Refilling, 1)
            .With(Remaining, "900-1x10 890+0x29"),
        Ring("failing-part", "KvPartFailing").With("kv_part_failures_total{part='flusher'}", "0+1x40"),
        Ring("cut-link", "KvPeerUnreachable").With("kv_peer_up{peer='p'}", 0),
        Ring("zone-down", "KvZoneDown").WithAll(UpInA, 0),
        Ring("two-zones", "KvSeveralZonesDegraded").WithAll(UpInA, 1).WithAll(UpInB, 1),
        Ring("other-zone", "KvZoneNotApplied").With("kv_zone_differs", 1),
        Ring("failing", "KvRequestsFail").With("kv_requests_total{outcome='failed'}", "0+15x40"),
        Ring("refusing", "KvRequestsRefused").With("kv_requests_refused_total", "0+1x40"),
        Ring("overloaded", "KvRingOverloaded").With(Refusals, "0+600x40"),
        Ring("dropped-hints", "KvHintsDropped").With("kv_hints_dropped_total{reason='too_old'}", "0+1x40"),
        Ring("old-hints", "KvHintsOld").With("kv_hints_oldest_age_seconds", 4000),
        Ring("damaged", "KvDamagedRows").With("kv_damaged_rows", 1),
        Ring("wrong-clock", "KvClockAhead").With("kv_clock_ahead_seconds", 6),
        Ring("slow-disk", "KvSlowSyncs").With("kv_journal_sync_duration_seconds_bucket{le='0.05'}", "0+98x40"),
        Ring("no-flush", "KvMemtablesFull").With("kv_memtable_bytes", 95),
        Ring("low-disk", "KvDiskLow").With("kv_disk_free_bytes", 150),
        Ring("full-disk", "KvDiskFull").With("kv_disk_full", 1),
        Ring("split", "KvRingsDiffer").With("kv_ring_info{version='other'}", 1),
        Ring("no-repair", "KvRepairOverdue").With("kv_repair_oldest_age_seconds", 7200),
        Ring("lost-copies", "KvPartitionsLost").With("kv_transfer_lost_partitions", 3),
        Ring("few-backups", "KvBackupsMissing").With("kv_restore_lost_partitions", 3),
        Ring("stalled", "KvMoveStalled").With(Refilling, 1).With("kv_transfer_waiting", 1),
        Ring("expiring", "KvCertificateExpiring").With(TimeLeft, 86400),
        Ring("expired", "KvCertificateExpired").With(TimeLeft, "600-60x40"),
        Ring("api-key-expiring", "KvApiKeyExpiring").With("kv_access_api_key_time_left_seconds", 13 * 86400),
        Ring("audit-gap", "KvAuditRecordsDropped").With(AuditDrops, "0+0x34 7+0x5"),
        Ring("bad-file", "KvAccessFileRejected").With("kv_access_files_rejected", 1),
    ];

    private static readonly ScrapedRing Gone = Ring("gone", "KvRingDown").Vanishing();
    private static readonly ScrapedRing LastGone = Ring("last-gone", "KvRingDown", "KvNoTargets").Vanishing();

    private static HashSet<string> Names =>
        [.. Regex.Matches(File.ReadAllText(Rules), @"(?<=- alert: )\w+").Select(alert => alert.Value)];

    [Fact]
    public void Every_alert_has_a_ring_that_fires_it() =>
        Assert.Equal(Names, Faulty.Append(LastGone).SelectMany(ring => ring.Alerts).ToHashSet());

    /// <summary>Users route on the names. A new alert joins the list at once, so that no release can miss it.</summary>
    [Fact]
    public void Every_released_alert_keeps_its_name() =>
        Assert.Equal(File.ReadLines(Repository.PathOf("tests/Released/alerts.txt")).ToHashSet(), Names);

    [Fact, Needs(Need.Promtool)]
    public Task A_single_ring_needs_no_labels() =>
        Run(Quiet.Concat(Faulty).Append(LastGone).Select(ring => Prometheus(ring.Name, "", ring)));

    [Theory, Needs(Need.Promtool)]
    [InlineData("namespace='$ring',service='kv-nodes',")]
    [InlineData("namespace='shop',service='$ring',")]
    [InlineData("cluster='$ring',namespace='shop',service='kv-nodes',")]
    public Task Rings_in_one_Prometheus_neither_cause_nor_hide_each_others_alerts(string labels) =>
        Run([Prometheus("shared", labels, [.. Quiet, .. Faulty, Gone])]);

    /// <summary>Each node is away for one scrape. At the next it is starting, and has yet to reach its peers.</summary>
    [Fact, Needs(Need.Promtool)]
    public Task A_rolling_restart_fires_no_alert_at_any_time()
    {
        var ring = Enumerable.Range(0, 3).Aggregate(Ring("rolling"), (rolling, node) => rolling
            .With("up", $"1+0x{10 + 2 * node} 0 1+0x30", node)
            .With("kv_ready", $"1+0x{10 + 2 * node} stale 0 1+0x30", node)
            .With(ScrapedRing.Verdict(Unavailable), $"0+0x{10 + 2 * node} stale 1 0+0x30", node)
            .With(ScrapedRing.Verdict(Degraded), "0+0x10 1+0x5 0+0x30", node));
        var never = new { expr = "count_over_time(ALERTS{alertstate='firing'}[40m])", eval_time = "40m" };

        return Run([new { interval = "1m", input_series = ring.Series(""), promql_expr_test = new[] { never } }], "1m");
    }

    private static ScrapedRing Ring(string name, params string[] alerts) => new(name, alerts);

    private static Task Run(IEnumerable<object> tests, string interval = "5m") =>
        Promtool.Accepts("test", new { rule_files = new[] { Rules }, evaluation_interval = interval, tests });

    /// <summary>A test for promtool: after 40 minutes, exactly the rings' alerts fire.</summary>
    private static object Prometheus(string name, string labels, params ScrapedRing[] rings)
    {
        var firing = new
        {
            expr = $"group by (alertname, cluster, namespace, service) (ALERTS{{alertstate='firing'}}) # {name}",
            eval_time = "40m",
            exp_samples = rings.SelectMany(
                ring => ring.Alerts, (ring, alert) => new { labels = $"{{{Of(ring)}alertname='{alert}'}}", value = 1 }),
        };
        var series = rings.SelectMany(ring => ring.Series(Of(ring)));
        return new { interval = "1m", input_series = series, promql_expr_test = new[] { firing } };

        string Of(ScrapedRing ring) => labels.Replace("$ring", ring.Name, StringComparison.Ordinal);
    }
}
