using KvNode.Repair.Exchange;

namespace KvNode.Repair.Moves;

/// <summary>
/// Decides where acknowledged writes may be lost. A write is acknowledged by a majority of its partition's owners, so
/// it may be gone once a majority has lost its copy. In a move that holds for the former owners as well.
/// </summary>
internal static class LossRules
{
    /// <summary>
    /// The owners that are dead or wait for the partition's refill, if they are a majority; else none. An owner that
    /// has not answered may be intact, and is not among them.
    /// </summary>
    public static RingMember[] LostMajority(TreeRoots roots, int partition)
    {
        var participants = roots.Participants(partition, _ => Role.Source);
        return
        [
            .. OwnersOf(roots, partition).SelectMany(owners => Array.FindAll(owners, HasLostCopy) is var lost
                && lost.Length >= Quorum.Majority(owners.Length).Ack ? lost : []).Distinct(),
        ];

        bool HasLostCopy(RingMember node) =>
            roots.Ring.IsDead(node) || Array.Exists(participants, each => each.Node == node && !each.Summary.IsWhole);
    }

    /// <summary>
    /// Whether the node's refill of the partition needs an operator's consent. A consent covers only the losses that
    /// were known when it was given: one more emptied owner needs a new one.
    /// </summary>
    public static bool NeedsConsent(TreeRoots roots, RingMember self, int partition) =>
        LostMajority(roots, partition) is var lost && lost.Contains(self) && !IsAccepted(roots.Ring, lost);

    /// <summary>
    /// Whether a majority of the owners was declared dead, which an operator can only do by force. No refill waits
    /// then, and the move goes on with the remaining copies.
    /// </summary>
    public static bool HasDeadMajority(TreeRoots roots, int partition) => OwnersOf(roots, partition)
        .Any(owners => owners.Count(roots.Ring.IsDead) >= Quorum.Majority(owners.Length).Ack);

    /// <param name="roots">Of all partitions.</param>
    /// <returns>The loss for which refills wait; null = there is none.</returns>
    public static Loss? Unaccepted(TreeRoots roots)
    {
        var ring = roots.Ring;
        int[] partitions =
            [.. Enumerable.Range(0, Key.Partitions).Where(one => !IsAccepted(ring, LostMajority(roots, one)))];
        if (partitions.Length == 0)
            return null;
        RingMember[] lost = [.. partitions.SelectMany(one => LostMajority(roots, one)).Distinct()];
        var owners = partitions.SelectMany(one => OwnersOf(roots, one)).SelectMany(nodes => nodes);
        var absent = owners.Except(roots.Answers.Select(answer => answer.Node)).Where(node => !ring.IsDead(node));
        return new Loss(
            partitions.Length, partitions.Count(one => !HasIntactOwner(roots, one)), lost, [.. absent],
            new AcceptLoss(lost.Where(node => !ring.IsDead(node)).ToDictionary(node => node.Ordinal, ring.LossOf)));
    }

    private static bool IsAccepted(HashRing ring, RingMember[] lost) => Array.TrueForAll(lost, node =>
        ring.IsDead(node) || ring.State!.Nodes.Any(
            known => known.Ordinal == node.Ordinal && known.AcceptedLoss == known.Incarnation));

    private static bool HasIntactOwner(TreeRoots roots, int partition) => Array.Exists(
        roots.Participants(partition, _ => Role.Source), each => each is { IsOwner: true, Summary.IsWhole: true });

    /// <summary>One list for each placement under which writes may have been acknowledged.</summary>
    private static IEnumerable<RingMember[]> OwnersOf(TreeRoots roots, int partition) =>
        new[] { roots.Ring, roots.Ring.Former }.OfType<HashRing>()
            .Select(placement => roots.Owners(placement, partition).AsSpan().ToArray());
}

/// <summary>The partitions that have lost a majority of their copies, and whose refills wait for an operator.</summary>
/// <param name="WithoutIntactCopy">How many of the partitions have no intact owner that answers.</param>
/// <param name="Nodes">The owners that have lost their copies, or are dead.</param>
/// <param name="Absent">Owners that have not answered, and so may still hold the writes.</param>
/// <param name="Acceptance">Lets the refills end with the data that is left.</param>
internal sealed record Loss(
    int Partitions, int WithoutIntactCopy, RingMember[] Nodes, RingMember[] Absent, AcceptLoss Acceptance);
