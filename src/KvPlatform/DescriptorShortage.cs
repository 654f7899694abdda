namespace KvPlatform;

/// <summary>Recognizes a lack of file descriptors. Unlike a failed sync it loses nothing, so a retry is safe.</summary>
internal static class DescriptorShortage
{
    /// <summary><c>ENFILE</c> and <c>EMFILE</c>.</summary>
    private static readonly int[] Errors = [23, 24];

    public static bool Caused(Exception failure) => failure is IOException && Errors.Contains(failure.HResult);

    /// <summary>For libraries that report only the text of an <c>errno</c>.</summary>
    public static bool IsNamedIn(string message) => !OperatingSystem.IsWindows() && Array.Exists(
        Errors, error => message.Contains(Marshal.GetPInvokeErrorMessage(error), StringComparison.Ordinal));
}
