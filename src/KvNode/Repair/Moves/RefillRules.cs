using KvNode.Repair.Exchange;

namespace KvNode.Repair.Moves;

/// <summary>
/// Decides when a node that has lost its data has enough sources for a partition, and how many
/// partitions it fetches at once.
/// </summary>
internal static class RefillRules
{
    private const int MaxOverlap = 4;

    /// <summary>
    /// Whether a member shares this node's ring. An emptied node may have got an old one from an outsider, and would
    /// take the partitions that it did not own there for refilled.
    /// </summary>
    public static bool IsConfirmed(TreeRoots roots, RingMember self) =>
        roots.Answers.Any(answer => answer.Node == self)
        && roots.Answers.Any(answer => answer.Node != self && roots.Ring.Members.Contains(answer.Node));

    /// <summary>
    /// Whether these nodes hold every write that a quorum with this node has acknowledged, whatever its <c>from</c>.
    /// If all other replicas are there, nothing better can be had.
    /// </summary>
    public static bool CanRefill(TreeRoots roots, RingMember self, int partition, Participant[] participants) =>
        new[] { roots.Ring, roots.Ring.Former }.OfType<HashRing>().All(placement =>
        {
            var from = 0;
            var whole = 0;
            var isAnyAbsent = false;
            var isReplica = false;
            foreach (var node in roots.Owners(placement, partition).AsSpan())
            {
                var participant = Array.Find(participants, one => one.Node == node);
                from++;
                isReplica |= node == self;
                isAnyAbsent |= participant is null && !roots.Ring.IsDead(node);
                whole += participant is { Summary.IsWhole: true } ? 1 : 0;
                if (isReplica && isAnyAbsent && whole <= from - Quorum.Majority(from).Ack)
                    return false;
            }

            return true;
        });

    /// <summary>
    /// How many partitions share the limits of a batch, so that the sources read while this node commits. Each has at
    /// least one entry in flight, so there are fewer if the entries are large.
    /// </summary>
    public static int Overlap(IReadOnlyCollection<Participant> participants, RepairSettings settings)
    {
        var (entries, bytes) =
            (participants.Sum(each => each.Summary.Root.Entries), participants.Sum(each => each.Summary.Root.Bytes));
        return settings.FixedBatch is not null || bytes == 0
            ? 1
            : (int)Math.Clamp((double)settings.BatchSize * entries / bytes, 1, MaxOverlap);
    }

    /// <summary>How many partitions fill a batch together. Small ones then share their round trips.</summary>
    public static int AtOnce(TransferStage stage, IEnumerable<Participant> participants, RepairSettings settings)
    {
        // The copy is done, so a partition lacks only the last writes.
        if (stage == TransferStage.CatchingUp)
            return settings.Batch;
        var batches = participants.Select(participant => participant.Summary.Root).Where(root => root.Entries > 0)
            .Select(root => Math.Max((double)root.Entries / settings.Batch, (double)root.Bytes / settings.BatchSize));
        return (int)Math.Ceiling(1 / batches.DefaultIfEmpty(1).Average());
    }
}
