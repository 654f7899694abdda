namespace KvPlatform;

/// <summary>
/// Tells devices from files by their full paths. .NET does not tell the type of a file, and a device such as /dev/null
/// can seek.
/// </summary>
internal static class DevicePath
{
    public static bool IsStandardOutput(string fullPath) => fullPath is "/dev/stdout" or "/dev/fd/1";

    public static bool IsOfUnix(string fullPath) =>
        (Begins(fullPath, "/dev/") || Begins(fullPath, "/proc/")) && !Begins(fullPath, "/dev/shm/");

    /// <summary>A named pipe, or a name such as NUL, whose full path is <c>\\.\NUL</c>.</summary>
    public static bool IsOfWindows(string fullPath) =>
        fullPath.StartsWith(@"\\.\pipe\", StringComparison.OrdinalIgnoreCase)
        || (Begins(fullPath, @"\\.\") && fullPath.AsSpan(4).IndexOfAny('\\', ':') < 0);

    private static bool Begins(string path, string start) => path.StartsWith(start, StringComparison.Ordinal);
}
