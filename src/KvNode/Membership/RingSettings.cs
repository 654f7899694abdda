namespace KvNode.Settings;

/// <param name="GossipInterval">How often a node compares its ring with another one's.</param>
/// <param name="FanOut">How many nodes it tells of a change at once.</param>
public sealed record RingSettings(TimeSpan GossipInterval, int FanOut)
{
    /// <summary>How often the log says again that a node belongs to another ring.</summary>
    public TimeSpan RemindInterval { get; init; } = TimeSpan.FromMinutes(10);

    internal static RingSettings Read(SettingsReader reader) => new(
        reader.Duration("kv.ring.gossip-interval", TimeSpan.FromMilliseconds(10)),
        reader.Number("kv.ring.fan-out", 1, Ring.HashRing.MaxMembers))
    {
        RemindInterval = reader.Duration("kv.ring.remind-interval", TimeSpan.FromSeconds(1)),
    };
}
