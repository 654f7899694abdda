using KvNode.Files;
using KvNode.Membership;
using KvNode.Repair.Watermarks;
using KvNode.Restore;

namespace KvNode.Backup;

/// <summary>Reads from a node's files what its entries know of deletions. The node may be running.</summary>
internal static class FolderWatermarks
{
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="InvalidDataException">A file is damaged.</exception>
    public static BackupWatermarks Read(string address, FolderFiles files) =>
        Of(address, RingStartup.Read(new RingFile(files.Ring)), new WatermarkFile(files.Repairs).Load());

    /// <param name="repairs">The text of that file, if there is one.</param>
    public static BackupWatermarks Of(string address, RingState? state, string? repairs)
    {
        if (state is null)
            return BackupWatermarks.Uniform(currentUntil: 0, collectedUntil: 0);
        var ring = HashRing.Of(state);
        return KnownDeletions.ByPartition(
            WatermarkSheet.Read(repairs, ring.Id), ring, FolderShare.MemberAt(address, state));
    }
}
