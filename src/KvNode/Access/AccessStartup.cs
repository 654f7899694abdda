using System.Diagnostics.Metrics;
using KvMessages.Access;
using KvNode.Lifecycle;
using Microsoft.Extensions.Logging;

namespace KvNode.Access;

/// <summary>Keeps a running node's certificates and API keys current. Read <see cref="NodeAccess"/> next.</summary>
internal static class AccessStartup
{
    public static void Start(NodeContext node)
    {
        var access = NodeAccess.Of(node.System);
        AddMetrics(node, access);
        if (access is null)
            return;
        var log = node.Loggers.CreateLogger<NodeAccess>();
        access.LogTo(log);
        new KeyAudit(access, node.Loggers.CreateLogger(AuditRecord.Category), node.Time).Start();
        node.Status.AddCheck(() => access.WhyNotReady(node.Time.GetUtcNow()));
        node.System.ActorOf(Props.Create<AccessReloader>(access, node.Time, log), AccessReloader.Name);
    }

    private static void AddMetrics(NodeContext node, NodeAccess? access)
    {
        node.Meter.CreateObservableGauge(
            "kv.access.certificate.time_left",
            () => Sample((access?.Expires - node.Time.GetUtcNow())?.TotalSeconds), "s",
            "Time until a certificate in use or one of its issuers expires; negative afterwards.");
        node.Meter.CreateObservableGauge(
            "kv.access.api_key.time_left",
            () => Sample((access?.Keys.NextExpiry - node.Time.GetUtcNow())?.TotalSeconds), "s",
            "Time until the next API key expires.");
        node.Meter.CreateObservableGauge(
            "kv.access.files.rejected", () => access is { IsStale: true } ? 1L : 0L, unit: null,
            "1 while a file of the secure folder is invalid and its previous version is in use.");

        static IEnumerable<Measurement<double>> Sample(double? value) => value is { } some ? [new(some)] : [];
    }
}
