using Akka.Event;
using Akka.Remote;

namespace KvNode.Logging;

/// <summary>
/// What remoting says by itself. The <c>PeerMonitor</c> says once that a peer is down and once that it is back;
/// remoting would say it anew at every attempt to reach it. Whatever else it says is logged, but not again and again.
/// </summary>
internal sealed class RemotingLines
{
    /// <summary>A line that recurs is logged so often.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMinutes(1);

    /// <summary>Beginnings of the lines that tell of a connection that was made, refused or closed.</summary>
    private static readonly string[] OfConnections =
    [
        "Associated [",
        "AssociationError [",
        "Association to [{0}] with unknown UID is reported as quarantined",
        "Association with remote system",
        "Connection was reset by the remote peer",
        "Disassociated",
        "No response from remote for",
        "Removing receive buffers",
        "Socket read operation aborted",
        "Tried to associate with unreachable",
    ];

    /// <summary>Some texts have numbers in them: they would be remembered for ever.</summary>
    private const int MostRemembered = 1000;

    private readonly Dictionary<(Type, string), DateTime> _logged = [];

    /// <summary>Whether it is of interest only to who looks for a fault of remoting.</summary>
    public bool IsDetail(LogEvent line)
    {
        if (!IsOfRemoting(line))
            return false;
        var message = line.Message as LogMessage;
        var text = message?.Format ?? line.Message?.ToString() ?? "";
        // Each peer may have a wrong certificate of its own. The peer itself has another port at every attempt.
        if (LogEvents.Of(line).Names is [_, "subject", ..])
            text += message!.Parameters().ElementAt(1);
        return Array.Exists(OfConnections, start => text.StartsWith(start, StringComparison.Ordinal))
            || IsRepeated((line.LogClass, text), line.Timestamp);
    }

    private static bool IsOfRemoting(LogEvent line) =>
        line.LogClass.Assembly == typeof(RemotingLifecycleEvent).Assembly
        || line.LogSource.StartsWith("remoting", StringComparison.Ordinal)
        || line.LogSource.Contains("/system/endpointManager", StringComparison.Ordinal)
        || line.LogSource.Contains("/system/transports", StringComparison.Ordinal);

    private bool IsRepeated((Type, string) line, DateTime now)
    {
        if (_logged.TryGetValue(line, out var last) && now - last < Pause)
            return true;
        if (_logged.Count == MostRemembered)
            _logged.Clear();
        _logged[line] = now;
        return false;
    }
}
