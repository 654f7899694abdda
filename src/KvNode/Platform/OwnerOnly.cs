namespace KvNode.Platform;

/// <summary>Closes a backup to other users. On Windows, files keep the rights that they inherit.</summary>
internal static class OwnerOnly
{
    private const UnixFileMode ReadWrite = UnixFileMode.UserRead | UnixFileMode.UserWrite;

    /// <returns>False if the path belongs to another user, or its file system has no such rights.</returns>
    public static bool TryRestrict(string path)
    {
        if (OperatingSystem.IsWindows())
            return true;
        try
        {
            var mode = Directory.Exists(path) ? ReadWrite | UnixFileMode.UserExecute : ReadWrite;
            File.SetUnixFileMode(path, mode);
            return File.GetUnixFileMode(path) == mode;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return false;
        }
    }
}
