using System.Globalization;
using KvNode.Files;
using KvPlatform;

namespace KvNode.Migration;

/// <summary>Checks that the disk has room for the new state next to the old files.</summary>
internal sealed class MigrationSpace(FolderFiles files)
{
    /// <exception cref="IOException">There is not enough free space.</exception>
    public void Check()
    {
        var made = Directory.Exists(files.State)
            ? new DirectoryInfo(files.State).EnumerateFiles().Sum(file => file.Length)
            : 0;
        var needed = Format2Files.SizeOf(files) - made;
        var free = DiskSpace.Of(files.Folder).Free;
        if (free >= needed)
            return;
        throw new IOException(string.Create(
            CultureInfo.InvariantCulture,
            $"the data folder {files.Folder} was written by an older release, and migrating it temporarily needs "
            + $"{needed} bytes on disk, but {free} are free. Make room and restart the node; the data is unchanged"));
    }
}
