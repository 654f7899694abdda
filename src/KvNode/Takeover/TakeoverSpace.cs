using System.Globalization;
using KvNode.Files;

namespace KvNode.Takeover;

/// <summary>Whether the disk has room for the state beside what it is made of.</summary>
internal sealed class TakeoverSpace(FolderFiles files)
{
    /// <exception cref="IOException">It has not.</exception>
    public void Check()
    {
        var made = Directory.Exists(files.State)
            ? new DirectoryInfo(files.State).EnumerateFiles().Sum(file => file.Length)
            : 0;
        var needed = FormerFiles.SizeOf(files) - made;
        var free = new DriveInfo(files.Folder).AvailableFreeSpace;
        if (free >= needed)
            return;
        throw new IOException(string.Create(
            CultureInfo.InvariantCulture,
            $"the data folder {files.Folder} is of an older release, and taking it over needs {needed} bytes on its "
            + $"disk until that is done: {free} are free. Make room and start the node again; the data is as it was"));
    }
}
