using KvPlatform;
using KvPlatform.Text;

namespace KvNode.Storage;

/// <summary>Says what a disk lacks. The system reports "No space left on device" for inodes too.</summary>
internal static class DiskShortage
{
    public const string InodeRemedy = "Delete other programs' files from it, or enlarge it; 'df -i' shows the inodes";

    /// <summary>More than none, since a failed flush or start deletes the files that it has made.</summary>
    public const int FewInodes = 16;

    /// <summary>In bytes. XFS and ZFS make inodes from free space, so a full disk has none either.</summary>
    private const long HardlyAnySpace = 16 << 20;

    /// <summary>In bytes. A failed compaction deletes its output, which frees some of a full disk.</summary>
    private const long AmpleSpace = 1 << 30;

    private const string Full = "the disk is full. A running node resumes when space is available";

    /// <param name="freeInodes">Null if unknown or unlimited.</param>
    public static bool LacksInodes(long freeBytes, long? freeInodes) =>
        freeInodes < FewInodes && freeBytes >= HardlyAnySpace;

    /// <summary>The cause and the remedy of a write that found no space.</summary>
    public static string Describe(long freeBytes, long? freeInodes)
    {
        var free = Display.Bytes(freeBytes);
        if (LacksInodes(freeBytes, freeInodes))
            return $"the disk has run out of inodes, although it has {free} free. {InodeRemedy}";
        return freeBytes < AmpleSpace
            ? Full
            : $"the disk refused a write, but now has {free} free. If that lasts, check its inodes and quotas";
    }

    /// <inheritdoc cref="Describe(long, long?)"/>
    public static string Describe(string path) => Measure(path) is { } free ? Describe(free.Bytes, free.Inodes) : Full;

    /// <summary>Adds to the message of a failure that the disk of this path lacks inodes, if it does.</summary>
    public static string Explain(string message, string path) =>
        !message.Contains(InodeRemedy, StringComparison.Ordinal)
        && Measure(path) is { } free && LacksInodes(free.Bytes, free.Inodes)
            ? $"{message.TrimEnd('.')}; {Describe(free.Bytes, free.Inodes)}"
            : message;

    /// <param name="path">It need not exist, since it may be what could not be created.</param>
    private static (long Bytes, long? Inodes)? Measure(string path)
    {
        try
        {
            var folder = new DirectoryInfo(path);
            while (!folder.Exists && folder.Parent is { } parent)
                folder = parent;
            return (DiskSpace.Of(folder.FullName).Free, Inodes.Free(folder.FullName));
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            // The caller reports the original failure.
            return null;
        }
    }
}
