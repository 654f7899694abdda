using KvNode.Clock;
using KvNode.Peers;

namespace KvNode.Requests;

/// <summary>
/// What all the coordinators of a node share. Read <see cref="PlainWrite"/> next, then
/// <see cref="PlainRead"/>.
/// </summary>
public sealed record Replication(
    PeerTable Peers,
    HybridClock Clock,
    ReplicationSettings Settings,
    TimeProvider Time)
{
    /// <summary>The current ring. A coordinator reads it once, at its start.</summary>
    public HashRing Ring => Peers.Ring;

    /// <summary>The budget for hedges and background read repair.</summary>
    public ExtraAsks Extra { get; } = new(Settings.Reads, Time);

    /// <summary>Tracks the writes made before this node has heard from a peer.</summary>
    internal ProvisionalWrites Provisional => WriteClock.Provisional;

    internal WriteClock WriteClock { get; init; } = new(Clock, NodeLimits.Default);

    internal ClientOutcomes Outcomes { get; } = new();

    /// <summary>
    /// Takes the entries that replicas have missed; null = hints are off. Only <see cref="WriteHints"/> adds to it:
    /// reads, repairs and hint deliveries leave no hints.
    /// </summary>
    public IHintSink? Hints { get; init; }

    /// <summary>Is set before the node serves clients.</summary>
    internal IIntentResolver Intents
    {
        get => field ?? throw new InvalidOperationException("a request met an intent before transactions had started");
        set;
    }

    /// <inheritdoc cref="Storage.State.IEntryState.CachedVersion"/>
    internal Func<Key, Version> CachedVersion { get; init; } = static _ => Version.None;

    /// <summary>
    /// The ring version to send to a replica chosen from <paramref name="taken"/>: the current version if every key
    /// still has the same replicas, else the old one.
    /// </summary>
    public ulong VersionOf(HashRing taken) =>
        Ring is var now && Settings.HasSameReplicas(now, taken) ? now.Version : taken.Version;

    /// <summary>Milliseconds since the Unix epoch.</summary>
    public long Now => Time.GetUtcNow().ToUnixTimeMilliseconds();
}
