using Akka.Event;
using Akka.Remote;

namespace KvNode.Logging;

/// <summary>
/// Quiets the log of Akka.Remote, which reports every connection attempt, whereas <c>PeerMonitor</c> logs once that a
/// peer is down and once that it is back. Remoting's other lines are rate-limited.
/// </summary>
internal sealed class RemotingLines
{
    /// <summary>A recurring line keeps its level once per this interval.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    /// <summary>Prefixes of the lines about connections being opened, refused or closed.</summary>
    private static readonly string[] OfConnections =
    [
        "Associated [",
        "AssociationError [",
        "Association to [{0}] with unknown UID is reported as quarantined",
        "Association with remote system",
        "Connection was reset by the remote peer",
        "Disassociated",
        "No response from remote",
        "Removing receive buffers",
        "Socket read operation aborted",
        "Tried to associate with unreachable",
    ];

    /// <summary>Steps of the start and the stop. The line "Remoting started" stays, since it has the address.</summary>
    private static readonly string[] OfLifecycle =
    [
        "Starting remoting",
        "Remoting now listens on addresses",
        "Shutting down remote daemon",
        "Remote daemon shut down",
        "Remoting shut down",
    ];

    /// <summary>Bounds memory: texts with numbers in them would otherwise accumulate for ever.</summary>
    private const int MaxRemembered = 1000;

    private readonly Dictionary<(Type, string), DateTime> _logged = [];

    /// <summary>Records a line to detect its repeats. False if it belongs at debug level.</summary>
    public bool TryAdmit(LogEvent line)
    {
        if (IsUseAfterStop(line))
            return false;
        if (!IsOfRemoting(line))
            return true;
        var message = line.Message as LogMessage;
        var text = message?.Format ?? line.Message?.ToString() ?? "";
        if (line is Info && BeginsWith(OfLifecycle, text))
            return false;
        // Tell refused certificates apart by subject: the peer's port changes with every attempt.
        if (message?.PropertyNames is [_, "subject", ..])
            text += message.Parameters().ElementAt(1);
        else if (message?.PropertyNames is ["host", ..])
            text += message.Parameters().First();
        return !BeginsWith(OfConnections, text) && TryRecord((line.LogClass, text), line.Timestamp);
    }

    /// <summary>Akka's own actors may outlive remoting while a node stops.</summary>
    private static bool IsUseAfterStop(LogEvent line) => line.Cause is RemoteTransportException { Message: var text }
        && text.Contains("but Remoting is not running", StringComparison.Ordinal);

    private static bool BeginsWith(string[] prefixes, string text) =>
        Array.Exists(prefixes, prefix => text.StartsWith(prefix, StringComparison.Ordinal));

    private static bool IsOfRemoting(LogEvent line) =>
        line.LogClass.Assembly == typeof(RemotingLifecycleEvent).Assembly
        || line.LogClass.Namespace?.StartsWith("KvNode.Remoting", StringComparison.Ordinal) == true
        || line.LogSource.StartsWith("remoting", StringComparison.Ordinal)
        || line.LogSource.Contains("/system/endpointManager", StringComparison.Ordinal)
        || line.LogSource.Contains("/system/transports", StringComparison.Ordinal);

    private bool TryRecord((Type, string) line, DateTime now)
    {
        if (_logged.TryGetValue(line, out var last) && now - last < Pause)
            return false;
        if (_logged.Count == MaxRemembered)
            _logged.Clear();
        _logged[line] = now;
        return true;
    }
}
