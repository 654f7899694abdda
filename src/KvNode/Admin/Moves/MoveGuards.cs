using KvMessages.Admin;
using KvMessages.Peer;
using KvNode.Health;

namespace KvNode.Admin.Moves;

/// <summary>
/// Refuses changes of the ring that would hang, split it or lose data. Each method returns the reason, or null if the
/// change may go ahead. Addresses are canonical. Read <see cref="MoveNotes"/> next, for what is only worth a warning.
/// </summary>
/// <param name="cluster">Who answers now, and whom they reach.</param>
/// <param name="copies">The number of copies of each key, if the ring does not hold that number.</param>
internal sealed class MoveGuards(HashRing ring, ClusterReport cluster, int copies)
{
    /// <summary>A node with one of these cannot do its part in a move, and its copies may be gone.</summary>
    private const NodeFaults Broken = NodeFaults.CannotRead | NodeFaults.CannotWrite;

    private readonly RingVerdict _health = RingVerdict.Of(cluster);

    /// <summary>Whether this node began on an empty folder, and cannot tell yet whether its ring is new.</summary>
    public required bool IsFounding { get; init; }

    public string? WhyNotLeave(string address) => ring.State!.Find(address) switch
    {
        null => Unknown(address),
        // Neither of these has anything to hand over.
        { Status: RingStatus.Joining } or { IsDead: true } => null,
        _ when _health.Describe(address, Broken) is { } fault =>
            $"{fault}, so it cannot hand over its data. Fix its storage, or stop it and run 'pbm kv remove {address}'",
        _ when cluster.ReportOf(address) is not null => null,
        _ => $"{address} does not answer, so it cannot hand over its data. Bring it back, or try again if it is "
            + $"only busy. If it is gone for good, run 'pbm kv remove {address}'",
    };

    /// <summary>A member that does not answer is no obstacle, since the move waits for it.</summary>
    /// <param name="after">The ring once the nodes have been told to leave.</param>
    public string? WhyNotShrink(RingState after)
    {
        const NodeFaults cannotStore = Broken | NodeFaults.DiskFull | NodeFaults.SlowStorage;
        var end = HashRing.Of(RingMove.EndOf(after), ring);
        var faults = end.Members.Select(node => _health.Describe(node.Address, cannotStore)).OfType<string>();
        var harmed = Enumerable.Range(0, Key.Partitions).Count(IsHarmed);
        return harmed == 0
            ? null
            : $"{harmed} of {Key.Partitions} partitions would have no majority that can store: "
                + $"{string.Join("; ", faults)}. Fix that first";

        // A partition that has no majority even now must at least keep as many sound owners as it has.
        bool IsHarmed(int partition)
        {
            var (now, then) = (OwnersIn(ring, partition), OwnersIn(end, partition));
            return !Stores(then) && (Stores(now) || Sound(then) < Sound(now));
        }

        bool Stores(RingMember[] owners) => IsMajority(Sound(owners), owners.Length);

        int Sound(RingMember[] owners) => owners.Count(owner => !_health.Has(owner.Address, cannotStore));
    }

    /// <param name="isForced">The operator accepts the risks. A node that is alive is refused even then.</param>
    public string? WhyNotRemove(string address, bool isForced)
    {
        if (ring.State!.Find(address) is not { } node)
            return Unknown(address);
        if (node.IsDead)
            return null;
        if (_health.Describe(address, Broken) is { } fault)
            return $"{fault}, but it is still running. Stop it, and then repeat this command";
        if (cluster.ReportOf(address) is not null)
            return $"{address} answers, so it is not dead. To take it out with its data, run 'pbm kv leave {address}'";
        if (cluster.WhoReaches(address) is { Length: > 0 } witnesses)
        {
            return $"{address} can still be reached by {string.Join(", ", witnesses)}, so it may be alive. If it has "
                + "only just stopped, try again in a few seconds";
        }

        string[] risks = [.. new[] { RiskOfNewRing(), RiskOfSplit(), RiskOfLoss(node.Member) }.OfType<string>()];
        return isForced || risks.Length == 0
            ? null
            : $"{address} was not removed: {string.Join("; and ", risks)}. If its data is gone for good, add --force";
    }

    public string? WhyNotReplace(string old, string successor, bool isForced)
    {
        if (old == successor)
        {
            return $"a node that keeps its address needs no command: start {old} with its data folder. If that folder "
                + "is lost, start the node with an empty folder and --join";
        }

        if (ring.Find(successor) is not null)
            return $"{successor} is already a member, so it cannot replace another one";
        return cluster.ReportOf(old) is null ? WhyNotRemove(old, isForced) : WhyNotLeave(old);
    }

    public string? WhyNotCancel() =>
        MovePlan.IsPending(ring.State!) ? null : "nothing to cancel: no node is joining or leaving";

    public string? WhyNotApplyZones() =>
        ring.Members.Where(node => !ring.IsDead(node) && cluster.ReportOf(node.Address) is null).ToList()
            is { Count: > 0 } silent
            ? $"every member must report its zone, but there is no answer from {string.Join(", ", silent)}. Bring "
                + "such a node back, or remove it with 'pbm kv remove'"
            : null;

    /// <summary>What a forced removal gives up; null = nothing.</summary>
    public string? OnRemoval(string address) =>
        ring.State!.Find(address) is { IsDead: false } node && Harmed(node.Member) is > 0 and var harmed
            ? $"{harmed} of {Key.Partitions} partitions have lost a majority of their owners, and so possibly "
                + "acknowledged writes. If another owner is being refilled, it waits for 'pbm kv accept-loss'"
            : null;

    private string? RiskOfNewRing() => IsFounding
        ? "this node has a new data folder and has found no existing ring, so that founder may hold the only copy of "
            + "the data, and the others would start over as an empty ring"
        : null;

    private string? RiskOfSplit()
    {
        var answering = ring.Members.Count(node => !ring.IsDead(node) && cluster.ReportOf(node.Address) is not null);
        return IsMajority(answering, ring.Members.Length)
            ? null
            : $"the members that answer are not a majority ({answering} of {ring.Members.Length}), so the others "
                + "may be alive behind a network partition, and the ring would split in two";
    }

    private string? RiskOfLoss(RingMember removed) => Harmed(removed) is > 0 and var harmed
        ? $"{harmed} of {Key.Partitions} partitions would lose a majority of their owners, and so possibly "
            + "acknowledged writes"
        : null;

    /// <summary>After a switch, a write may still be only on the former owners.</summary>
    private int Harmed(RingMember removed) => Enumerable.Range(0, Key.Partitions).Count(partition =>
        LosesMajority(ring, partition, removed) || LosesMajority(ring.Former ?? ring, partition, removed));

    private bool LosesMajority(HashRing placement, int partition, RingMember removed)
    {
        var owners = OwnersIn(placement, partition);
        return owners.Contains(removed)
            && IsMajority(owners.Count(owner => owner == removed || HasLostData(owner)), owners.Length);
    }

    private RingMember[] OwnersIn(HashRing placement, int partition) =>
        placement.Owners(partition, placement.Copies ?? copies).AsSpan().ToArray();

    private bool HasLostData(RingMember node) =>
        ring.IsDead(node) || _health.Has(node.Address, Broken | NodeFaults.Refilling);

    private static bool IsMajority(int part, int whole) => part * 2 > whole;

    private string Unknown(string address) =>
        $"{address} is not in the ring. Its nodes are: {string.Join(", ", ring.Nodes)}";
}
