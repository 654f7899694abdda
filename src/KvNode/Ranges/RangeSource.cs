using KvNode.Replica.Partitions;

namespace KvNode.Ranges;

/// <summary>What a node's ranges and their readers share.</summary>
internal sealed record RangeSource
{
    /// <summary>The dispatcher for actors that block on the entry table.</summary>
    public const string Dispatcher = "akka.actor.range-dispatcher";

    public required ReaderPool Readers { get; init; }

    public required LateRequests Late { get; init; }

    public required RangeSettings Settings { get; init; }

    public NodeLimits Limits { get; init; } = NodeLimits.Default;

    public required SlowSources Slow { get; init; }

    /// <summary>The <see cref="Ranges.Rechecker"/> of <see cref="Slow"/>.</summary>
    public required IActorRef Rechecker { get; init; }
}
