namespace KvNode.Settings;

/// <param name="GossipInterval">How often a node compares its ring with another one's.</param>
/// <param name="FanOut">How many nodes it tells of a change at once.</param>
public sealed record RingSettings(TimeSpan GossipInterval, int FanOut)
{
    /// <summary>How often the log says again that a node belongs to another ring.</summary>
    public TimeSpan RemindInterval { get; init; } = TimeSpan.FromMinutes(10);

    /// <summary>Members of a running ring that this node joins, as <c>host:port</c>.</summary>
    public IReadOnlyList<string> Join { get; init; } = [];

    /// <summary>How long a node without a ring waits for one of <see cref="Join"/> to answer.</summary>
    public TimeSpan JoinTimeout { get; init; } = TimeSpan.FromSeconds(30);

    internal static RingSettings Read(SettingsReader reader) => new(
        reader.Duration("kv.ring.gossip-interval", TimeSpan.FromMilliseconds(10)),
        reader.Number("kv.ring.fan-out", 1, Ring.HashRing.MaxMembers))
    {
        RemindInterval = reader.Duration("kv.ring.remind-interval", TimeSpan.FromSeconds(1)),
        JoinTimeout = reader.Duration("kv.ring.join-timeout", TimeSpan.FromMilliseconds(1)),
    };
}
