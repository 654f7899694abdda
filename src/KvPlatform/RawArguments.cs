using System.Text.Unicode;

namespace KvPlatform;

/// <summary>The command line as the system has passed it: bytes on Unix, and UTF-16 on Windows.</summary>
internal static class RawArguments
{
    private const string OfLinux = "/proc/self/cmdline";

    /// <summary>Whether an argument has no form in UTF-8, so that a part of it would become U+FFFD.</summary>
    /// <param name="arguments">As the runtime has decoded them.</param>
    public static bool AreDamaged(IEnumerable<string> arguments)
    {
        if (OperatingSystem.IsWindows())
            return arguments.Any(HasLoneSurrogate);
        if (!arguments.Any(argument => argument.Contains('\uFFFD')))
            return false;
        return OperatingSystem.IsMacOS()
            ? !Utf8.IsValid(OfMacOS())
            : File.Exists(OfLinux) && !Utf8.IsValid(File.ReadAllBytes(OfLinux));
    }

    public static bool HasLoneSurrogate(string text) => Encoding.UTF8.GetString(Encoding.UTF8.GetBytes(text)) != text;

    /// <summary>Each argument with its NUL. A null pointer ends the vector.</summary>
    private static byte[] OfMacOS()
    {
        var bytes = new List<byte>();
        for (var slot = Marshal.ReadIntPtr(AddressOfVector()); Marshal.ReadIntPtr(slot) != 0; slot += IntPtr.Size)
        {
            var next = Marshal.ReadIntPtr(slot);
            do
                bytes.Add(Marshal.ReadByte(next++));
            while (bytes[^1] != 0);
        }

        return [.. bytes];
    }

    [DllImport("libc", EntryPoint = "_NSGetArgv")]
    private static extern nint AddressOfVector();
}
