using KvMessages.Repair;
using KvNode.Ring;

namespace KvNode.Repair.Exchange;

/// <summary>The roots of some partitions on the nodes that have answered, all with the same ring.</summary>
/// <param name="partitions">Ascending.</param>
/// <param name="absence">Which nodes have not answered, and why; null = all have.</param>
internal sealed class Survey(
    HashRing ring, int[] partitions, IReadOnlyList<(RingMember Node, Roots Roots)> answers, string? absence)
{
    public HashRing Ring => ring;

    public IReadOnlyList<(RingMember Node, Roots Roots)> Answers => answers;

    /// <summary>Which nodes have not answered, and why; null = all have.</summary>
    public string? Absence => absence;

    /// <summary>The copies to keep of each key. If the nodes are configured differently, the most.</summary>
    public int Copies { get; } = answers.Select(answer => answer.Roots.Copies).DefaultIfEmpty(1).Max();

    /// <summary>Asks each of the nodes that was not declared dead.</summary>
    public static async Task<Survey> TakeAsync(Caller caller, IEnumerable<RingMember> nodes, int[] partitions)
    {
        var calls = await caller.CallAsync(
            nodes.Where(node => !caller.Ring.IsDead(node)).Select(node => new Call(node, new ReadRoots(partitions))));
        var faults = string.Join("; ", calls.Select(call => call.Fault).OfType<string>());
        return new Survey(
            caller.Ring, partitions,
            [.. calls.Where(call => call.Fault is null).Select(call => (call.Node, call.Answer<Roots>()))],
            faults.Length > 0 ? faults : null);
    }

    /// <summary>Whether the node serves the partition, or did so until the switch that is under way.</summary>
    public bool IsOwner(RingMember node, int partition) =>
        ring.Owners(partition, Copies).Contains(node) || ring.Former?.Owners(partition, Copies).Contains(node) == true;

    public Party[] Parties(int partition, Func<RingMember, Role> roleOf)
    {
        var index = Array.BinarySearch(partitions, partition);
        return
        [
            .. answers.Select(answer => new Party(
                answer.Node, roleOf(answer.Node), IsOwner(answer.Node, partition), answer.Roots.Partitions[index])),
        ];
    }
}
