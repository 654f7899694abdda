namespace KvNode.Storage.Segments;

/// <summary>How much of its disk a journal of segment files takes.</summary>
/// <param name="File">The size of each file, in bytes; whole blocks. A larger commit stretches its file.</param>
/// <param name="Commits">The commits after which the state is flushed, since even the smallest takes a block.</param>
internal readonly record struct SegmentSizes(int File, long Commits)
{
    /// <summary>A commit waits while a new file is filled with zeros, and each change of file costs syncs.</summary>
    private const int MaxFile = 8 << 20;

    private const int MinFile = 256 << 10;
    private const int FilesInDisk = 256;

    /// <summary>
    /// On a full disk, deletes must leave half of the ballast for the flush that lets the journal be trimmed. By
    /// default the ballast is a 16th of the disk, and at most 64 MiB.
    /// </summary>
    private const int JournalsInDisk = 32;

    private const int MaxCommits = (32 << 20) / RecordFormat.Block;
    private const int MinCommits = 1024;

    /// <param name="diskSize">In bytes.</param>
    public static SegmentSizes For(long diskSize) => new(
        (int)Math.Clamp(diskSize / FilesInDisk / MinFile * MinFile, MinFile, MaxFile),
        Math.Clamp(diskSize / JournalsInDisk / RecordFormat.Block, MinCommits, MaxCommits));
}
