using Akka.Configuration;
using Akka.Event;

namespace KvNode.Logging;

/// <summary>
/// Quiets the cluster's actor system, where Akka.NET logs dozens of lines for each member that comes or goes. Its
/// errors and the node's own events stay. <c>akka.cluster.log-info = on</c> keeps every line.
/// </summary>
internal sealed class ClusterLines(Config config)
{
    private readonly bool _isQuiet =
        config.GetString("akka.actor.provider", "") == "cluster" && !config.GetBoolean("akka.cluster.log-info", false);

    /// <summary>Whether the line belongs at debug level.</summary>
    public bool IsRoutine(LogEvent line) =>
        _isQuiet && (line is not Error || IsRetry(line) || IsLateStart(line)) && LogEvents.IdOf(line).Id == 0;

    /// <summary>
    /// The shard coordinator's state is on all members, so its reads and writes time out until a lost one is downed. It
    /// repeats them, and the node has already logged that the peer is down.
    /// </summary>
    private static bool IsRetry(LogEvent line) => line.Message is LogMessage { Format: var text }
        && text.StartsWith("{0}: The ShardCoordinator was unable to ", StringComparison.Ordinal)
        && text.Contains("-state-timeout'", StringComparison.Ordinal);

    /// <summary>Sharding starts in the background, and its actors refuse to once the node has left.</summary>
    private static bool IsLateStart(LogEvent line) =>
        line.Cause?.GetBaseException().Message == "Cluster node must not be terminated";
}
