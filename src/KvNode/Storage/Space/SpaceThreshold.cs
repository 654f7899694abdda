using KvMessages.Repair;

namespace KvNode.Storage.Space;

/// <summary>Decides from the free space which values a node still stores. All sizes are in bytes.</summary>
/// <remarks>
/// Write-backs and lifts are stored until free space falls to half the minimum, since reads and conditional deletes
/// need them.
/// </remarks>
internal sealed record SpaceThreshold(long Bytes)
{
    /// <summary>The size of the file that holds space back from other programs.</summary>
    public long Ballast => Bytes / 8;

    /// <summary>Above the threshold, so that the level does not change with every flush.</summary>
    public long ResumeAt => Bytes + Bytes / 16;

    /// <summary>Half of a small disk is enough to rewrite all that the other half holds.</summary>
    public static SpaceThreshold Of(long configured, long diskSize) => new(Math.Min(configured, diskSize / 2));

    public static bool Admits(SpaceLevel level, ReplicaRequest request) => level == SpaceLevel.Enough || request switch
    {
        WriteReplica write when IsVital(write.Entry) => true,
        RepairReplica repair when IsVital(repair.Entry) => true,
        // A read or a ballot waits for it. Hints are write-backs too, but name their ring.
        WriteReplica { IsWriteBack: true, RingId: 0 } => level == SpaceLevel.Low,
        WriteReplica or RepairReplica => false,
        // Promises, purges, and new versions for stored entries.
        _ => true,
    };

    public SpaceLevel Next(SpaceLevel level, long free)
    {
        if (free >= (level == SpaceLevel.Enough ? Bytes : ResumeAt))
            return SpaceLevel.Enough;
        return free >= Bytes / 2 ? SpaceLevel.Low : SpaceLevel.Critical;
    }

    /// <summary>A disk with plenty of room is spared the file.</summary>
    public bool NeedsBallast(long free) => free / 4 < Bytes;

    /// <summary>
    /// A read that meets an intent may have to reopen a slot, and a snapshot has to open and close a view. Both entries
    /// are tiny, and their keys are few.
    /// </summary>
    private static bool IsVital(Entry entry) =>
        entry.IsTombstone || entry.Key.Equals(HiddenKeys.Views)
        || (HiddenKeys.IsSlot(entry.Key) && entry.Value.IsEmpty);
}

internal enum SpaceLevel
{
    Enough,
    Low,
    Critical,
}
