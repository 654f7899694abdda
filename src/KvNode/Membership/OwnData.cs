using Akka.Actor;
using KvNode.Ring;
using KvNode.Storage;

namespace KvNode.Membership;

/// <summary>
/// Tells the <see cref="RingGossiper"/> that the node's data is open. Before that the ring stays readable for the
/// release that wrote the folder, in case the start fails.
/// </summary>
/// <param name="HasEntries">Whether the node has ever stored an entry.</param>
/// <param name="CheckForOtherRing">Gets the node's present ring. Throws an <see cref="IOException"/> if the entries
/// must not go along into another one.</param>
/// <param name="Supported">See <see cref="LevelOf"/>.</param>
internal sealed record OwnData(Func<bool> HasEntries, Action<RingState> CheckForOtherRing, RingLevel Supported)
{
    /// <summary>The data may hold intents. A ring that was founded anew on it has to rise to their level.</summary>
    public bool HasTransactions { get; init; }

    /// <summary>The highest level of a ring in which the table can be used.</summary>
    public static RingLevel LevelOf(IEntryTable table) => !table.KeepsTags ? RingLevel.Identified
        : !table.KeepsIntents ? RingLevel.Zones
        : RingHeader.Supported;
}
