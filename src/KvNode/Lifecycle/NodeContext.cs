using System.Diagnostics.Metrics;
using Akka.Actor;
using Microsoft.Extensions.Logging;

namespace KvNode.Lifecycle;

/// <summary>The running node, as each of its parts sees it.</summary>
/// <param name="System">Runs the node's actors. What a part opens, it closes when this terminates.</param>
/// <param name="Status">A part reports here why the node must not serve.</param>
/// <param name="Meter">A part creates its instruments here.</param>
internal sealed record NodeContext(
    ActorSystem System, IRemoting Remoting, NodeStatus Status, Meter Meter, TimeProvider Time, ILoggerFactory Loggers)
{
    /// <summary>A part adds here what it has to do before the actors end.</summary>
    public NodeStop Stop => NodeStop.Of(System);
}
