using KvNode.Remoting;

namespace KvNode.Clustering;

/// <param name="Enabled">Whether the node takes part in a cluster at all.</param>
/// <param name="Port">The port of the cluster's own remoting; 0 = a free one.</param>
/// <param name="StartDelay">Time between the node's start and its first search for a cluster.</param>
/// <param name="LookInterval">How often a node checks that it is in the right cluster.</param>
/// <param name="LeaveTimeout">How long a node that stops waits until the others know that it leaves.</param>
public sealed record MembershipSettings(
    bool Enabled, int Port, TimeSpan StartDelay, TimeSpan LookInterval, TimeSpan LeaveTimeout)
{
    public const string StartDelayKey = "kv.cluster.start-delay";

    /// <summary>Whether repair schedulers are sharded entities, rather than local actors.</summary>
    public required bool Sharding { get; init; }

    /// <summary>The most schedulers that move between members at a time.</summary>
    public required int MoveAtOnce { get; init; }

    /// <summary>The port to listen on; null = <see cref="Port"/>.</summary>
    internal int? BindPort { get; init; }

    internal static MembershipSettings Read(SettingsReader reader) => new(
        reader.Switch("kv.cluster.enabled"),
        reader.Number("kv.cluster.port", 0, ushort.MaxValue),
        reader.Duration(StartDelayKey, TimeSpan.Zero),
        reader.Duration("kv.cluster.look-interval", TimeSpan.FromMilliseconds(10)),
        reader.Duration("kv.cluster.leave-timeout", TimeSpan.FromMilliseconds(1)))
    {
        BindPort = BindSettings.ReadPort(reader, "kv.cluster.bind-port", "kv.cluster.port"),
        Sharding = reader.Switch("kv.cluster.sharding"),
        MoveAtOnce = reader.Number("kv.cluster.move-at-once", 1, Key.Partitions),
    };
}
