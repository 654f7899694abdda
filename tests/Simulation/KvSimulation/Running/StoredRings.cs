using KvNode.Repair.Watermarks;
using KvSimulation.Storage;

namespace KvSimulation.Running;

/// <summary>What the disks say of the ring, including those of nodes that are down or cut off.</summary>
internal sealed class StoredRings(IReadOnlyList<Machine> machines)
{
    private readonly Dictionary<string, RingState> _read = [];
    private readonly Dictionary<Machine, RingState?> _setAside = [];

    public IEnumerable<RingState> All => machines.Select(Of).OfType<RingState>();

    /// <summary>The ring that the nodes would have if all heard each other.</summary>
    public RingState Merged => All.Any()
        ? All.Aggregate((one, other) => one.Merge(other))
        : RingState.Of(machines.Where(machine => machine.IsInUse).Select(machine => machine.Address));

    /// <summary>Null: it has none yet, or waits in a ring of its own to be taken in.</summary>
    public RingState? Of(Machine machine)
    {
        if (_setAside.TryGetValue(machine, out var own))
            return own;
        if (new SimulatedRing(machine.Hardware.Disk).Value is not { } text)
            return null;
        if (!_read.TryGetValue(text, out var ring))
            _read[text] = ring = RingText.Read(text);
        return machine.Config.IsAlone && ring.Nodes.Length == 1 ? null : ring;
    }

    /// <summary>Whatever ring the disk holds at the moment.</summary>
    public static RingState? OnDisk(Machine machine) =>
        new SimulatedRing(machine.Hardware.Disk).Value is { } text ? RingText.Read(text) : null;

    /// <summary>The machine's own folder is taken out. Its ring counts all the same, until it is put back.</summary>
    public void SetAside(Machine machine) => _setAside[machine] = Of(machine);

    public void PutBack(Machine machine) => _setAside.Remove(machine);

    /// <summary>
    /// Whether no other disk says that a dead node's copies have been made up for. To the other nodes, the loss of this
    /// disk would be a second one.
    /// </summary>
    public bool AloneKnowsOfARemoval(Machine machine)
    {
        RingState[] others = [.. machines.Where(other => other != machine).Select(Of).OfType<RingState>()];
        return others.Length > 0 && others.Aggregate((one, other) => one.Merge(other)).Present
            .Any(node => node.IsDead && Merged.Find(node.Address)?.IsDead != true);
    }

    /// <summary>Whether the node holds nothing that a move has taken from it.</summary>
    public bool HasShed(Machine machine) => MarksOf(machine, Merged).CleanedAt == Merged.Changes;

    /// <summary>Whether the node knows of its last loss of data, if any, and is refilled.</summary>
    public bool IsWhole(Machine machine) => Merged is var ring && ring.Find(machine.Address) is { } node
        && Of(machine)?.Find(machine.Address)?.Incarnation == node.Incarnation
        && (!node.HasLostData || MarksOf(machine, ring).Refilled.All(loss => loss == node.Incarnation));

    public static WatermarkSheet MarksOf(Machine machine, RingState ring) =>
        WatermarkSheet.Read(new SimulatedMarks(machine.Hardware.Disk).Value, ring.Id);
}
