using KvMessages.Repair;

namespace KvNode.Repair.Exchange;

/// <summary>The roots of some partitions on the nodes that have answered, all with the same ring.</summary>
/// <param name="partitions">Ascending.</param>
/// <param name="absence">Which nodes have not answered, and why; null = all have.</param>
internal sealed class TreeRoots(
    HashRing ring, int[] partitions, IReadOnlyList<(RingMember Node, Roots Roots)> answers, string? absence)
{
    public HashRing Ring => ring;

    public IReadOnlyList<(RingMember Node, Roots Roots)> Answers => answers;

    /// <summary>Which nodes have not answered, and why; null = all have.</summary>
    public string? Absence => absence;

    /// <summary>The nodes that have yet to merge the backups of a restored ring.</summary>
    public RingMember[] Restoring { get; } =
        [.. answers.Where(answer => answer.Roots.IsRestoring).Select(answer => answer.Node)];

    /// <summary>The copies to keep while the ring does not hold that number: the most that a node asks for.</summary>
    private int Configured { get; } = answers.Select(answer => answer.Roots.Copies).DefaultIfEmpty(1).Max();

    /// <summary>Asks each of the nodes that was not declared dead.</summary>
    /// <param name="awaitsPromises">See <see cref="ReadRoots.AwaitsPromises"/>.</param>
    public static async Task<TreeRoots> TakeAsync(
        Caller caller, IEnumerable<RingMember> nodes, int[] partitions, bool awaitsPromises = false)
    {
        var request = new ReadRoots(partitions) { AwaitsPromises = awaitsPromises };
        var calls = await caller.CallAsync(
            nodes.Where(node => !caller.Ring.IsDead(node)).Select(node => new RepairCall(node, request)));
        var faults = string.Join("; ", calls.Select(call => call.Fault).OfType<string>());
        return new TreeRoots(
            caller.Ring, partitions,
            [.. calls.Where(call => call.Fault is null).Select(call => (call.Node, call.Answer<Roots>()))],
            faults.Length > 0 ? faults : null);
    }

    /// <param name="others">The <see cref="Absence"/> of nodes that were not asked.</param>
    public TreeRoots AlsoWithout(string? others) =>
        new(ring, partitions, answers, absence is null || others is null ? absence ?? others : $"{others}; {absence}");

    /// <param name="placement">The ring, or its next or former placement.</param>
    public int CopiesIn(HashRing placement) => placement.Copies ?? Configured;

    /// <inheritdoc cref="CopiesIn"/>
    public PreferenceList Owners(HashRing placement, int partition) => placement.Owners(partition, CopiesIn(placement));

    /// <summary>Whether the node serves the partition, or did so until the switch that is under way.</summary>
    public bool IsOwner(RingMember node, int partition) =>
        Owners(ring, partition).Contains(node)
        || (ring.Former is { } former && Owners(former, partition).Contains(node));

    public Participant[] Participants(int partition, Func<RingMember, Role> roleOf)
    {
        var index = Array.BinarySearch(partitions, partition);
        return
        [
            .. answers.Select(answer => new Participant(
                answer.Node, roleOf(answer.Node), IsOwner(answer.Node, partition), answer.Roots.Partitions[index])),
        ];
    }
}
