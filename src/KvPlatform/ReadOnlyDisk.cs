namespace KvPlatform;

/// <summary>Recognizes a file system that takes no writes, which .NET does not report as a lack of rights.</summary>
internal static class ReadOnlyDisk
{
    /// <summary><c>ERROR_WRITE_PROTECT</c>, or <c>EROFS</c>.</summary>
    private static readonly int Error = OperatingSystem.IsWindows() ? unchecked((int)0x80070013) : 30;

    public static bool Caused(Exception failure) => failure is IOException && failure.HResult == Error;
}
