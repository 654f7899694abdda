namespace KvPlatform;

/// <summary>Recognizes a lack of file descriptors. Unlike a failed sync it loses nothing, so a retry is safe.</summary>
internal static class DescriptorShortage
{
    /// <summary><c>ENFILE</c> and <c>EMFILE</c>.</summary>
    private static readonly int[] Errors = [23, 24];

    public static bool Caused(Exception failure) => failure is IOException && Errors.Contains(failure.HResult);

    /// <summary>Whether the process cannot open another file or socket right now.</summary>
    public static bool IsPresent()
    {
        if (OperatingSystem.IsWindows())
            return false;
        try
        {
            File.OpenHandle("/dev/null", FileMode.Open, FileAccess.Read, FileShare.ReadWrite).Dispose();
            return false;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return Caused(e);
        }
    }

    /// <summary>For libraries that report only the text of an <c>errno</c>.</summary>
    public static bool IsNamedIn(string message) => !OperatingSystem.IsWindows() && Array.Exists(
        Errors, error => message.Contains(Marshal.GetPInvokeErrorMessage(error), StringComparison.Ordinal));
}
