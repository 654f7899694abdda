using KvNode.Coordination;

namespace KvNode.Settings;

/// <param name="DefaultFrom">Null = every node of the ring.</param>
/// <param name="SlowAfter">A question open for so long counts as slow.</param>
/// <param name="RetryAfter">When a client should try again that this node cannot serve now.</param>
public sealed record ReplicationSettings(
    int? DefaultFrom,
    TimeSpan Deadline,
    TimeSpan SlowAfter,
    TimeSpan RetryAfter,
    ReadSettings Reads,
    HealthSettings Health)
{
    /// <summary>
    /// How long a question waits after it has met another ring; twice as long after each further time.
    /// </summary>
    public TimeSpan AskAgainAfter { get; init; } = TimeSpan.FromMilliseconds(5);

    /// <summary>Of a key, when a request does not say how many.</summary>
    internal int ReplicasIn(Ring.HashRing ring) => Math.Min(DefaultFrom ?? ring.Members.Length, ring.Members.Length);

    internal static ReplicationSettings Read(SettingsReader reader) => new(
        reader.NumberOr("all", "kv.replication.default-from", 1, Ring.HashRing.MaxMembers),
        reader.Duration("kv.replication.deadline", TimeSpan.FromMilliseconds(1)),
        reader.Duration("kv.replication.slow-after", TimeSpan.FromMilliseconds(1)),
        reader.Duration("kv.http.retry-after", TimeSpan.Zero),
        ReadSettings.Read(reader),
        new HealthSettings(
            reader.Number("kv.replication.max-in-flight-per-peer", 1, int.MaxValue),
            reader.Number("kv.replication.timeouts-to-open", 1, int.MaxValue),
            reader.Duration("kv.replication.suspect-after", TimeSpan.Zero),
            reader.Duration("kv.replication.forget-after", TimeSpan.Zero))
        {
            MaxBytesInFlight = reader.LargeSize("kv.replication.max-bytes-in-flight-per-peer", 1, long.MaxValue),
        })
    {
        AskAgainAfter = reader.Duration("kv.ring.ask-again-after", TimeSpan.FromMilliseconds(1)),
    };
}
