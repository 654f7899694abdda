using System.Diagnostics.Metrics;
using KvNode.Lifecycle;
using Microsoft.Extensions.Logging;

namespace KvNode.Access;

/// <summary>Keeps a running node's certificates and API keys current. Read <see cref="NodeAccess"/> next.</summary>
internal static class AccessStartup
{
    /// <summary>Polls, because file notifications miss swapped links and network file systems.</summary>
    public static void Start(NodeContext node)
    {
        var access = NodeAccess.Of(node.System);
        AddMetrics(node, access);
        if (access is null)
            return;
        var log = node.Loggers.CreateLogger<NodeAccess>();
        access.LogTo(log);
        node.Status.AddCheck(() => access.WhyNotReady(node.Time.GetUtcNow()));
        var timer = new PeriodicTimer(access.Settings.ReloadInterval, node.Time);
        node.System.RegisterOnTermination(timer.Dispose);
        PollAsync(access, timer, node.Time, log).LogFailure(log);
    }

    private static void AddMetrics(NodeContext node, NodeAccess? access)
    {
        node.Meter.CreateObservableGauge(
            "kv.access.certificate.time_left",
            () => Sample((access?.Expires - node.Time.GetUtcNow())?.TotalSeconds), "s",
            "Time until a certificate in use or one of its issuers expires; negative afterwards.");
        node.Meter.CreateObservableGauge(
            "kv.access.files.rejected", () => access is { IsStale: true } ? 1L : 0L, unit: null,
            "1 while a file of the secure folder is invalid and its previous version is in use.");

        static IEnumerable<Measurement<double>> Sample(double? value) => value is { } some ? [new(some)] : [];
    }

    private static async Task PollAsync(NodeAccess access, PeriodicTimer timer, TimeProvider time, ILogger log)
    {
        var reminder = new ExpiryReminder(access.Settings.ExpiryWarning, log);
        var httpsReminder = new ExpiryReminder(access.Settings.ExpiryWarning, log);
        while (await timer.WaitForNextTickAsync())
        {
            try
            {
                access.Reload(log);
                reminder.Check(access.Credentials.Chain.FirstToExpire, time.GetUtcNow());
                if (access.Https.Chain is { } https)
                    httpsReminder.Check(https.FirstToExpire, time.GetUtcNow());
            }
            catch (Exception e)
            {
                // Polling must go on, or no later revocation would take effect.
                AccessLog.ReloadFailed(log, e, e.Message);
            }
        }
    }
}
