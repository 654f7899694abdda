namespace KvPlatform;

/// <summary>Standard input as bytes: those of a pipe or file as they are, and typed text as UTF-8.</summary>
internal static class StandardInput
{
    // F_GETFD and FD_CLOEXEC, on Linux and macOS.
    private const int GetFlags = 1;
    private const int CloseOnExec = 1;

    private const char ControlZ = '\u001a';

    /// <returns>Null if the caller has closed it.</returns>
    /// <exception cref="IOException">The typing was interrupted.</exception>
    public static Stream? Open()
    {
        if (OperatingSystem.IsWindows())
            return Console.IsInputRedirected ? Console.OpenStandardInput() : new MemoryStream(ReadTyped(Console.In));
        // The runtime takes a free descriptor 0 for a pipe of its own, where a read would wait forever. No inherited
        // descriptor has this flag.
        return (Control(0, GetFlags) & CloseOnExec) != 0 ? null : Console.OpenStandardInput();
    }

    /// <summary>
    /// Reads a Windows console up to Ctrl+Z, which its wide functions pass on as a character. They report an end of
    /// input only after Ctrl+C, and half a value must not be stored then.
    /// </summary>
    /// <exception cref="IOException">The input has ended without Ctrl+Z.</exception>
    public static byte[] ReadTyped(TextReader console)
    {
        var text = new StringBuilder();
        while (console.ReadLine() is { } line)
        {
            var end = line.IndexOf(ControlZ);
            if (end >= 0)
                return Encoding.UTF8.GetBytes(text.Append(line, 0, end).ToString());
            text.Append(line).Append('\n');
        }

        throw new IOException("The input was interrupted. End it with Ctrl+Z and Enter.");
    }

    /// <summary>No variadic argument follows, which Apple's Arm convention would pass in another way.</summary>
    [DllImport("libc", EntryPoint = "fcntl")]
    private static extern int Control(int descriptor, int command);
}
