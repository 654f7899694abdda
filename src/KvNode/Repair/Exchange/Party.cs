using KvMessages.Repair;
using KvNode.Ring;

namespace KvNode.Repair.Exchange;

/// <summary>A node in the exchange of one partition.</summary>
/// <param name="IsOwner">See <see cref="Survey.IsOwner"/>.</param>
internal sealed record Party(RingMember Node, Role Role, bool IsOwner, PartitionSummary Summary);
