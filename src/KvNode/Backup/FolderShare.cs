using KvNode.Files;
using KvNode.Membership;
using KvNode.Repair.Watermarks;
using KvNode.Restore;

namespace KvNode.Backup;

/// <summary>Reads from a node's files which part of its ring it holds. The node may be running.</summary>
internal static class FolderShare
{
    /// <exception cref="IOException">A file cannot be read.</exception>
    /// <exception cref="InvalidDataException">A file is damaged.</exception>
    public static BackupShare? Read(string address, FolderFiles files) => Of(
        address, RingStartup.Read(new RingFile(files.Ring)), new WatermarkFile(files.Repairs).Load(),
        new RestoreFile(files.Restore).Load());

    /// <param name="repairs">The text of that file, if there is one; likewise <paramref name="restore"/>.</param>
    /// <returns>Null if the node has no ring, or one that does not hold its number of copies yet.</returns>
    public static BackupShare? Of(string address, RingState? state, string? repairs, string? restore)
    {
        if (state is null)
            return null;
        var ring = HashRing.Of(state);
        var self = MemberAt(address, state);
        var marks = WatermarkSheet.Read(repairs, ring.Id);
        var isMerging = RestoreRecord.Read(restore) is { IsMerged: false } && RestoreRules.IsFounding(state, address);
        return BackupShare.Of(ring, self, partition => !isMerging && marks.IsWhole(ring.LossOf(self), partition));
    }

    /// <summary>A node that has left gets an ordinal that is in no preference list.</summary>
    public static RingMember MemberAt(string address, RingState state) =>
        state.Find(address)?.Member ?? new RingMember(address, Ordinal: -1);
}
