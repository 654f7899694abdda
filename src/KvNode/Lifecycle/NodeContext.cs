using System.Diagnostics.Metrics;
using KvMessages.Admin;
using KvMessages.Sampling;
using Microsoft.Extensions.Logging;

namespace KvNode.Lifecycle;

/// <summary>The running node, as each of its parts sees it. Read <see cref="NodeStop"/> next.</summary>
/// <param name="System">Runs the node's actors. Parts release their resources when it terminates.</param>
/// <param name="Status">A part reports here why the node must not serve.</param>
/// <param name="Meter">A part creates its instruments here.</param>
internal sealed record NodeContext(
    ActorSystem System, IRemoting Remoting, NodeStatus Status, Meter Meter, TimeProvider Time, ILoggerFactory Loggers)
{
    /// <summary>A part registers its shutdown steps here.</summary>
    public NodeStop Stop => NodeStop.Of(System);

    public CommitTimer Commits { get; } = new(Time);

    /// <summary>Where the listener's requests can be sampled.</summary>
    public LoadTap Load { get; init; } = new();

    /// <summary>Where the listener keeps its slow requests.</summary>
    public SlowLog Slow { get; init; } = new();

    /// <summary>Where the listener reports the requests that overload has refused.</summary>
    public RefusalRecorder Refusals { get; } = new(Time);

    /// <summary>Bounds the values of the requests that this node coordinates.</summary>
    public MemoryBudget ClientMemory { get; init; } = new(long.MaxValue);

    /// <summary>Bounds the values of peers' requests. Were it shared, a node's clients could fail quorums.</summary>
    public MemoryBudget PeerMemory { get; init; } = new(long.MaxValue);

    public NodeLimits Limits { get; init; } = NodeLimits.Default;

    /// <summary>Null except in a simulation.</summary>
    public IShortages? Shortages { get; init; }
}
