namespace KvPlatform;

/// <summary>The paths of streams that the type of an open handle cannot reveal.</summary>
internal static class DevicePath
{
    public static bool IsStandardOutput(string fullPath) => fullPath is "/dev/stdout" or "/dev/fd/1";

    /// <summary>On macOS such a path is no link, so nothing tells where the file behind it lies.</summary>
    public static bool IsDescriptor(string fullPath) => Begins(fullPath, "/dev/fd/");

    /// <summary>A named pipe, or a name such as NUL, whose full path is <c>\\.\NUL</c>.</summary>
    public static bool IsOfWindows(string fullPath) =>
        fullPath.StartsWith(@"\\.\pipe\", StringComparison.OrdinalIgnoreCase)
        || (Begins(fullPath, @"\\.\") && fullPath.AsSpan(4).IndexOfAny('\\', ':') < 0);

    private static bool Begins(string path, string start) => path.StartsWith(start, StringComparison.Ordinal);
}
