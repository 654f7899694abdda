namespace KvPlatform;

/// <summary>
/// RocksDB's errors on Windows mix paths in UTF-8 with the system's words in its code page. The binding reads all of it
/// in the code page, which garbles the paths.
/// </summary>
internal static class RocksText
{
    /// <returns>The message with that path spelled right.</returns>
    public static string FixPath(string message, string path)
    {
        var utf8 = Marshal.StringToCoTaskMemUTF8(path);
        var garbled = Marshal.PtrToStringAnsi(utf8);
        Marshal.FreeCoTaskMem(utf8);
        return string.IsNullOrEmpty(garbled) ? message : message.Replace(garbled, path, StringComparison.Ordinal);
    }
}
