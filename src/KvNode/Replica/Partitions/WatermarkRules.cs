using KvMessages.Repair;

namespace KvNode.Replica.Partitions;

/// <summary>Keeps a late message from bringing back an entry whose tombstone may have been dropped.</summary>
internal static class WatermarkRules
{
    /// <summary>Whether a rule may apply to this version, so that <see cref="Judge"/> needs the held entry.</summary>
    public static bool Concern(RepairMark watermark, Version version) =>
        version < watermark.Cutoff || version < watermark.Settled;

    /// <summary>Judges an entry that would otherwise be journaled.</summary>
    /// <param name="version">The version of the request's entry.</param>
    /// <returns>The answer to give instead of storing the entry; null to store it.</returns>
    public static ReplicaReply? Judge(RepairMark watermark, ReplicaRequest request, Version version, Entry? held) =>
        request switch
        {
            // An expired value becomes a tombstone of the same version, at any age.
            _ when held?.Version == version => null,
            // A repair may bring any entry, unless tombstones may have been dropped since it read that entry.
            RepairReplica repair => version < watermark.Settled && repair.Settled < watermark.Settled
                ? new ReplicaFailed(
                    $"the repair is out of date: the settled version is {watermark.Settled}, not {repair.Settled}")
                : null,
            // A read has found an entry elsewhere that this replica would hold unless the key had been deleted.
            WriteReplica { IsWriteBack: true, Ring: not 0, MustHold: false } read =>
                version < watermark.Settled && held is null ? OfDeleted(read.Entry) : null,
            // A client's write, a replacement, a lift or a hint.
            _ => version < watermark.Cutoff ? new Superseded(watermark.Cutoff, MayHaveBeenShown: true) : null,
        };

    /// <summary>
    /// A read may go on only with a tombstone, or with a value that may have expired. An intent may stand for a value.
    /// </summary>
    private static ReplicaReply OfDeleted(Entry entry) =>
        entry.IsTombstone || entry is { ExpiresAt: not null, Intent: null }
            ? new Journaled(entry.Version)
            : new ReplicaFailed("the key was deleted after this value was written");
}
