using KvNode.Lifecycle;
using KvNode.Repair.Marks;
using KvNode.Requests;
using KvNode.Ring;
using KvNode.Storage;

namespace KvNode.Repair;

/// <summary>What the repairs, refills and moves of a node share.</summary>
internal sealed record RepairContext(
    NodeContext Node, RepairSettings Settings, Replication Shared, IEntryState State, RepairMarks Marks)
{
    public RepairStatus Status { get; } = new();

    public HashRing Ring => Shared.Ring;

    public RingMember Self => Shared.Peers.Self.Member;
}
