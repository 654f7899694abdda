using KvNode.Files;
using KvPlatform;

namespace KvNode.Storage.Space;

/// <summary>The disk of a data folder. Sizes are in bytes; every member may throw <see cref="IOException"/>.</summary>
internal sealed class DataDisk(FolderFiles files, HeldFiles held)
{
    public long Size => DiskSpace.Of(files.Folder).Size;

    public long Free => DiskSpace.Of(files.Folder).Free;

    /// <summary>Null if unknown or unlimited.</summary>
    public long? FreeInodes => Inodes.Free(files.Folder);

    /// <summary>The space that is held back for deletes, in case another program fills the disk.</summary>
    public long Ballast => new FileInfo(files.Ballast) is { Exists: true } file ? file.Length : 0;

    public void KeepBallast(long size)
    {
        held.ThrowIfLost();
        using var file = File.OpenHandle(files.Ballast, FileMode.Create, FileAccess.Write, preallocationSize: size);
        RandomAccess.SetLength(file, size);
    }

    public void ReleaseBallast() => BusyFiles.Delete(files.Ballast);
}
