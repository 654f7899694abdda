namespace KvPlatform;

/// <summary>The size of a disk and what this user may still take of it, in bytes.</summary>
internal readonly record struct DiskSpace(long Size, long Free)
{
    /// <summary>The system's codes for a full disk and an exceeded quota.</summary>
    private static readonly int[] NoRoom =
        OperatingSystem.IsWindows() ? [39, 112, 1295] : [28, OperatingSystem.IsLinux() ? 122 : 69];

    /// <summary>Measures the disk that holds a file or a folder.</summary>
    /// <exception cref="IOException">The path does not exist, or its disk does not answer.</exception>
    public static DiskSpace Of(string path)
    {
        path = Path.GetFullPath(path);
        if (!OperatingSystem.IsWindows())
        {
            var drive = new DriveInfo(path);
            return new(drive.TotalSize, drive.AvailableFreeSpace);
        }

        // There, DriveInfo refuses a share, and measures the drive's letter instead of a disk that is mounted below it.
        var folder = File.Exists(path) ? Path.GetDirectoryName(path)! : path;
        // The name of a share must end with a separator.
        return Measure(FileNames.ForWindows(folder.TrimEnd('\\') + '\\'), out var free, out var size, out _)
            ? new DiskSpace(size, free)
            : throw new IOException($"cannot read the free space of {path}: {Marshal.GetLastPInvokeErrorMessage()}");
    }

    /// <summary>By its text: a network share may tell only the sync, whose failure has no code.</summary>
    public static bool WasLacking(IOException failure) => NoRoom.Any(
        code => failure.Message.Contains(Marshal.GetPInvokeErrorMessage(code).TrimEnd('.'), StringComparison.Ordinal));

    [DllImport("kernel32.dll", EntryPoint = "GetDiskFreeSpaceExW", CharSet = CharSet.Unicode, SetLastError = true)]
    private static extern bool Measure(string folder, out long freeForUser, out long size, out long freeForAll);
}
