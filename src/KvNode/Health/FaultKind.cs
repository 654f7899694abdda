using KvMessages.Peer;

namespace KvNode.Health;

/// <summary>A kind of fault: what it costs the ring, and how to tell an operator of it.</summary>
/// <param name="Code">Its name in reports and metrics.</param>
/// <param name="OfOne">Follows the name of one node.</param>
/// <param name="OfMany">Follows the names of several.</param>
internal sealed record FaultKind(
    NodeFaults Flag, string Code, FaultImpact Impact, string OfOne, string OfMany, string Remedy)
{
    /// <summary>The faults that are found by their effects, whatever the cause.</summary>
    public const NodeFaults Symptoms = NodeFaults.Flapping | NodeFaults.FailingRequests | NodeFaults.FailingReplica;

    private const string Manual = "docs/operate/troubleshoot.md";

    private const string FixStorage =
        $"Check the disk or the database, and stop no other node. See 'Storage that fails or is slow' in {Manual}";

    private const string FindCause =
        $"Check the logs and the network, and stop no other node. See 'Requests keep failing' in {Manual}";

    private const string AwaitTransfer = "Stop no other node until that is over; 'pbm kv moves' shows the progress";

    public static FaultKind DataLoss { get; } = new(
        NodeFaults.DataLoss, "data-loss", FaultImpact.Unreliable, "reports DATA LOSS", "report DATA LOSS",
        "See 'pbm kv accept-loss'");

    public static FaultKind Unreachable { get; } = new(
        NodeFaults.Unreachable, "unreachable", FaultImpact.ServesNothing, "does not answer", "do not answer",
        "Restart what is down or fix the network, and stop no other node. For a lost machine, see "
        + "docs/operate/members.md");

    public static FaultKind CannotRead { get; } = new(
        NodeFaults.CannotRead, "cannot-read", FaultImpact.ServesNothing, "cannot read", "cannot read", FixStorage);

    public static FaultKind CannotWrite { get; } = new(
        NodeFaults.CannotWrite, "cannot-write", FaultImpact.OnlyReads, "cannot write", "cannot write", FixStorage);

    public static FaultKind DiskFull { get; } = new(
        NodeFaults.DiskFull, "disk-full", FaultImpact.OnlyReads, "has a full disk", "have full disks",
        $"Delete keys or add space. See 'A full disk' in {Manual}");

    public static FaultKind SlowStorage { get; } = new(
        NodeFaults.SlowStorage, "slow-storage", FaultImpact.OnlyReads, "has slow storage", "have slow storage",
        FixStorage);

    public static FaultKind Dead { get; } = new(
        NodeFaults.Dead, "dead", FaultImpact.LacksPartitions, "is dead, and its partitions have not been moved yet",
        "are dead, and their partitions have not been moved yet", AwaitTransfer);

    public static FaultKind Refilling { get; } = new(
        NodeFaults.Refilling, "refilling", FaultImpact.LacksPartitions, "is being refilled", "are being refilled",
        AwaitTransfer);

    public static FaultKind Restoring { get; } = new(
        NodeFaults.Restoring, "restoring", FaultImpact.LacksPartitions, "has not finished its restore",
        "have not finished their restore",
        "Keep clients away; 'pbm kv moves' shows the progress, and whether the restore waits for you");

    public static FaultKind Damaged { get; } = new(
        NodeFaults.Damaged, "damaged", FaultImpact.Unreliable, "has damaged entries", "have damaged entries",
        $"See {Manual}, 'Damage on disk'");

    public static FaultKind FailingReads { get; } = new(
        NodeFaults.FailingReads, "failing-reads", FaultImpact.Unreliable, "cannot read some entries",
        "cannot read some entries", FixStorage);

    public static FaultKind FailingRequests { get; } = new(
        NodeFaults.FailingRequests, "failing-requests", FaultImpact.Unreliable, "keeps failing its clients' requests",
        "keep failing their clients' requests", FindCause);

    public static FaultKind FailingReplica { get; } = new(
        NodeFaults.FailingReplica, "failing-replica", FaultImpact.Unreliable, "keeps failing its peers' requests",
        "keep failing their peers' requests", FindCause);

    public static FaultKind Flapping { get; } = new(
        NodeFaults.Flapping, "flapping", FaultImpact.Unreliable, "keeps coming and going", "keep coming and going",
        $"Look for pauses, crashes or a bad link, and stop no other node. See 'A node comes and goes' in {Manual}");

    public static FaultKind CutOff { get; } = new(
        NodeFaults.CutOff, "cut-off", FaultImpact.Unreliable, "cannot reach all running nodes",
        "cannot reach all running nodes", "Check the network between them; 'pbm kv health' shows who reaches whom");

    public static FaultKind NotReady { get; } = new(
        NodeFaults.NotReady, "not-ready", FaultImpact.Unreliable, "is not ready", "are not ready",
        $"See 'A node is not ready' in {Manual}");

    public static FaultKind Starting { get; } = new(
        NodeFaults.Starting, "starting", FaultImpact.Unreliable, "is starting", "are starting",
        "Stop no other node meanwhile");

    public static FaultKind Stopping { get; } = new(
        NodeFaults.Stopping, "stopping", FaultImpact.Unreliable, "is stopping", "are stopping",
        "Stop no other node meanwhile");

    /// <summary>The gravest first.</summary>
    public static IReadOnlyList<FaultKind> All { get; } =
    [
        DataLoss, Unreachable, CannotRead, CannotWrite, DiskFull, SlowStorage, Dead, Refilling, Restoring, Damaged,
        FailingReads, FailingRequests, FailingReplica, Flapping, CutOff, NotReady, Starting, Stopping,
    ];

    /// <summary>
    /// Whether a node stays ready with this fault of its storage. It coordinates as well as ever, and one cause may
    /// affect all nodes.
    /// </summary>
    public bool LeavesReady => Flag is NodeFaults.DiskFull or NodeFaults.SlowStorage or NodeFaults.FailingReads;
}

/// <summary>What a node with a fault still does as a replica. Each value is worse than the one before.</summary>
internal enum FaultImpact
{
    None,

    /// <summary>It serves, but no other node should stop on the strength of that.</summary>
    Unreliable,

    /// <summary>It stores no new values in time.</summary>
    OnlyReads,

    /// <summary>Some or all of its partitions wait for a transfer.</summary>
    LacksPartitions,

    ServesNothing,
}
