using Akka.Actor;

namespace KvNode.Membership;

/// <summary>
/// Tells the <see cref="RingGossiper"/> that the node's data is open. Before that the ring stays readable for the
/// release that wrote the folder, in case the start fails.
/// </summary>
/// <param name="HasEntries">Whether the node has ever stored an entry.</param>
/// <param name="CheckForOtherRing">Throws an <see cref="IOException"/> if another ring would drop an entry.</param>
/// <param name="KeepsTags">As <see cref="Storage.IEntryTable.KeepsTags"/>.</param>
internal sealed record OwnData(Func<bool> HasEntries, Action CheckForOtherRing, bool KeepsTags)
    : INoSerializationVerificationNeeded;
