using Akka.Event;
using KvNode.Repair.Exchange;

namespace KvNode.Repair.Moves;

/// <summary>Logs the losses that one <see cref="Transfer"/> meets: each kind once, and again if it grows.</summary>
internal sealed class LossLog(ILoggingAdapter log, RingMember self)
{
    private int _waiting;
    private int _accepted;
    private int _removed;

    /// <returns>How many of the partitions wait for an operator.</returns>
    public int ReviewRefill(TreeRoots roots, IReadOnlyCollection<int> partitions)
    {
        var lost = partitions.Where(one => LossRules.LostMajority(roots, one).Contains(self)).ToList();
        var waiting = lost.Count(one => LossRules.NeedsConsent(roots, self, one));
        if (Grows(ref _waiting, waiting))
            log.Error(RepairEvents.MajorityLost, waiting);
        if (Grows(ref _accepted, lost.Count - waiting))
            log.Warning(RepairEvents.LossAccepted, _accepted);
        return waiting;
    }

    public void ReviewCatchUp(TreeRoots roots, IReadOnlyCollection<int> partitions)
    {
        if (Grows(ref _removed, partitions.Count(one => LossRules.HasDeadMajority(roots, one))))
            log.Error(RepairEvents.MajorityDead, _removed);
    }

    private static bool Grows(ref int logged, int count)
    {
        (var grows, logged) = (count > logged, Math.Max(logged, count));
        return grows;
    }
}
