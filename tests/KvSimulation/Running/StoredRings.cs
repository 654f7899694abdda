using KvNode.Repair.Marks;
using KvNode.Ring;
using KvSimulation.Storage;

namespace KvSimulation.Running;

/// <summary>What the disks say of the ring, including those of nodes that are down or cut off.</summary>
internal sealed class StoredRings(IReadOnlyList<Machine> machines)
{
    private readonly Dictionary<string, RingState> _read = [];

    public IEnumerable<RingState> All => machines.Select(Of).OfType<RingState>();

    /// <summary>The ring that the nodes would have if all heard each other.</summary>
    public RingState Merged => All.Aggregate((one, other) => one.Merge(other));

    /// <summary>Null: it has none yet, or waits in a ring of its own to be taken in.</summary>
    public RingState? Of(Machine machine)
    {
        if (new SimulatedRing(machine.Hardware.Disk).Value is not { } text)
            return null;
        if (!_read.TryGetValue(text, out var ring))
            _read[text] = ring = RingText.Read(text);
        return machine.Config.IsAlone && ring.Nodes.Length == 1 ? null : ring;
    }

    /// <summary>Whether the node knows of its last loss of data, if any, and is refilled.</summary>
    public bool IsWhole(Machine machine) => Merged is var ring && ring.Find(machine.Address) is { } node
        && Of(machine)?.Find(machine.Address)?.Incarnation == node.Incarnation
        && (!node.HasLostData || MarkSheet.Read(new SimulatedMarks(machine.Hardware.Disk).Value, ring.Id)
            .Refilled.All(loss => loss == node.Incarnation));
}
