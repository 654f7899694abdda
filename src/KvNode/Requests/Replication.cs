using KvNode.Clock;
using KvNode.Peers;
using KvNode.Ring;
using KvNode.Settings;

namespace KvNode.Requests;

/// <summary>
/// What all the coordinators of a node share. Read <see cref="WriteCoordinator"/> next, then
/// <see cref="ReadCoordinator"/>.
/// </summary>
public sealed record Replication(
    PeerTable Peers,
    HybridClock Clock,
    ReplicationSettings Settings,
    TimeProvider Time)
{
    /// <summary>The ring of this moment: a coordinator takes it once, at its start.</summary>
    public HashRing Ring => Peers.Ring;

    /// <summary>What reads ask beyond what they need.</summary>
    public ExtraAsks Extra { get; } = new(Settings.Reads, Time);

    /// <summary>What is written before this node has heard another one.</summary>
    internal LoneWrites Lone { get; } = new(Clock);

    /// <summary>Takes what replicas have missed; null = nobody keeps that.</summary>
    public IHintSink? Hints { get; init; }

    /// <summary>
    /// What a question says of the ring by which its replica was chosen: the version of now, if that has all keys in
    /// the same places.
    /// </summary>
    public ulong VersionOf(HashRing taken) => Ring is var now && now.HasPlacesOf(taken) ? now.Version : taken.Version;

    /// <summary>Milliseconds since the Unix epoch.</summary>
    public long Now => Time.GetUtcNow().ToUnixTimeMilliseconds();
}
