using Akka.Configuration;
using Akka.Coordination;
using Akka.Kv.Client;

namespace Akka.Kv.Coordination;

/// <summary>What a lease's section says, checked, and in the client's terms.</summary>
internal sealed record KvLeaseSettings(string Key, KvLeaseOptions Options, Connection Connection)
{
    /// <summary>How long a singleton's manager waits for a key that is taken.</summary>
    public TimeSpan HandOverTimeout => Connection.OperationTimeout / 5;

    /// <exception cref="ConfigurationException">A setting is missing, or the times do not fit together.</exception>
    public static KvLeaseSettings From(LeaseSettings settings)
    {
        var config = settings.LeaseConfig.SafeWithFallback(AkkaKvLease.DefaultConfig.GetConfig(AkkaKvLease.ConfigPath));
        var times = settings.TimeoutSettings;
        var margin = config.GetString("safety-margin", "") is ""
            ? times.HeartbeatTimeout / 5
            : config.GetTimeSpan("safety-margin");
        var nodes = config.GetValue("nodes").IsString()
            ? config.GetString("nodes", "")
            : string.Join(',', config.GetStringList("nodes", []));
        if (Faults(nodes, times, margin).ToList() is [_, ..] faults)
            throw Wrong(settings, string.Join(' ', faults));
        return new(
            config.GetString("prefix", "") + settings.LeaseName,
            new()
            {
                Duration = times.HeartbeatTimeout,
                RenewInterval = times.HeartbeatInterval,
                SafetyMargin = margin,
                Owner = settings.OwnerName,
            },
            new(
                nodes, config.GetString("api-key", ""), config.GetString("certificate-authority-file", ""),
                times.OperationTimeout, config.GetBoolean("follow-new-ring")));
    }

    public static ConfigurationException Wrong(LeaseSettings settings, string faults, Exception? cause = null) =>
        new($"The configuration of the lease '{settings.LeaseName}' is not valid. {faults}", cause);

    private static IEnumerable<string> Faults(string nodes, TimeoutSettings times, TimeSpan margin)
    {
        var timeout = times.HeartbeatTimeout;
        var interval = times.HeartbeatInterval;
        var operation = times.OperationTimeout;
        if (string.IsNullOrWhiteSpace(nodes))
            yield return "nodes is empty. List the URLs of the store's nodes, such as [\"http://localhost:8080\"].";
        if (timeout < TimeSpan.FromSeconds(1) || timeout > TimeSpan.FromDays(1))
            yield return $"heartbeat-timeout is {timeout}, but must be between a second and a day.";
        if (operation <= TimeSpan.Zero || operation > TimeSpan.FromHours(1))
            yield return $"lease-operation-timeout is {operation}, but must be positive and at most an hour.";
        if (interval <= TimeSpan.Zero || margin < TimeSpan.Zero || margin >= timeout - interval)
        {
            yield return $"heartbeat-interval ({interval}) and safety-margin ({margin}) must be positive, and "
                + $"together shorter than heartbeat-timeout ({timeout}).";
        }
    }
}
