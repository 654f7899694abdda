using KvMessages.Admin;
using KvNode.Restore;

namespace KvNode.Admin.Pbm;

/// <summary>What the palette <c>kv</c> says of a ring that was restored from node backups.</summary>
internal static class RestoreNotes
{
    /// <summary>The gravest loss that a node reports; null = none does.</summary>
    public static RestoreLoss? LossIn(ClusterReport cluster) =>
        ReportsIn(cluster).MaxBy(report => report.PartitionsLost) is { PartitionsLost: > 0 } worst
            ? new RestoreLoss(worst.PartitionsLost, worst.MissingBackups)
            : null;

    /// <summary>A further line, if there is a loss.</summary>
    public static string Of(RestoreLoss? loss) => loss is null ? "" : $"\nDATA LOSS: {loss}. See 'pbm kv accept-loss'";

    /// <summary>A further line, if the ring keeps another number of copies than before its restore.</summary>
    public static string OnCopies(ClusterReport cluster) =>
        ReportsIn(cluster).Select(report => report.FormerCopies).OfType<string>().FirstOrDefault() is { } former
            ? "\n" + MoveTables.Warning(
                $"the backups are of a ring whose number of copies was {former}. To return to that, run "
                + $"'pbm kv copies {former}' and set kv.replication.default-from")
            : "";

    private static IEnumerable<RestoreReport> ReportsIn(ClusterReport cluster) =>
        cluster.Members.Select(member => member.Report?.Restore).OfType<RestoreReport>();
}
