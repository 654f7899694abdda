using KvNode.Storage;

namespace KvNode.Membership;

/// <summary>
/// Tells the <see cref="RingGossiper"/> that the node's data is open. Until then the node does not raise the ring's
/// level, so that the release that wrote the folder can still read the ring if this start fails.
/// </summary>
/// <param name="HasEntries">Whether the node has ever stored an entry.</param>
/// <param name="CheckForOtherRing">
/// Is called with the node's present ring. Throws an <see cref="IOException"/> if the entries must not be taken into
/// another ring.
/// </param>
/// <param name="Supported">See <see cref="LevelOf"/>.</param>
internal sealed record OwnData(Func<bool> HasEntries, Action<RingState> CheckForOtherRing, RingLevel Supported)
{
    /// <summary>
    /// Whether the data may hold intents. If its ring does not allow transactions, as after a restore, the node must
    /// raise the ring's level before it serves.
    /// </summary>
    public bool HasTransactions { get; init; }

    /// <summary>Whether all partitions have been refilled since the loss that began this incarnation.</summary>
    public Func<long, bool> IsRefilled { get; init; } = _ => false;

    /// <summary>The highest level of a ring in which the table can be used.</summary>
    public static RingLevel LevelOf(IEntryTable table) => !table.KeepsTags ? RingLevel.Identified
        : !table.KeepsIntents ? RingLevel.Zones
        : RingHeader.Supported;
}
