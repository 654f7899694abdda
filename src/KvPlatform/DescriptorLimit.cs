namespace KvPlatform;

/// <summary>How many files and sockets this process may have open.</summary>
internal static class DescriptorLimit
{
    /// <summary>
    /// The soft limit. The runtime has raised it to the hard one; on macOS, to at most <c>OPEN_MAX</c>, 10,240. Windows
    /// has no limit that a node could reach.
    /// </summary>
    public static int Read()
    {
        // RLIMIT_NOFILE
        var resource = OperatingSystem.IsLinux() ? 7 : 8;
        var softAndHard = new nuint[2];
        return OperatingSystem.IsWindows() || GetLimit(resource, softAndHard) != 0
            ? int.MaxValue
            : int.CreateSaturating(softAndHard[0]);
    }

    [DllImport("libc", EntryPoint = "getrlimit")]
    private static extern int GetLimit(int resource, [Out] nuint[] limits);
}
