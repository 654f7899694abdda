namespace KvPlatform;

/// <summary>
/// Writes UTF-8 to standard output and error. On Unix, both of .NET's console streams lock <see cref="Console.Out"/>
/// while they write, so one full pipe would block every user of the console. They also hide a closed pipe.
/// </summary>
internal static class StandardStreams
{
    // POLLOUT and EINTR, on Linux and macOS.
    private const short Writable = 0x4;
    private const int Interrupted = 4;

    /// <summary><c>EAGAIN</c>: another program has made the descriptor non-blocking.</summary>
    private static readonly int WouldBlock = OperatingSystem.IsLinux() ? 11 : 35;

    public static WriteBytes OpenOutput() =>
        OperatingSystem.IsWindows() ? To(ConsoleText.OpenOutput()) : bytes => WriteAll(1, bytes);

    public static WriteBytes OpenError() =>
        OperatingSystem.IsWindows() ? To(ConsoleText.OpenError()) : bytes => WriteAll(2, bytes);

    /// <summary>Doubles the buffer of standard error's pipe, so that more lines fit although it was full.</summary>
    /// <returns>False except on Linux, and if standard error is no pipe or the system's limit is reached.</returns>
    public static bool TryEnlargeErrorPipe()
    {
        // F_SETPIPE_SZ and F_GETPIPE_SZ.
        const int SetSize = 1031;
        const int GetSize = 1032;
        return OperatingSystem.IsLinux() && Control(2, GetSize, 0) is > 0 and var size
            && Control(2, SetSize, 2 * size) > 0;
    }

    private static WriteBytes To(Stream stream) => bytes =>
    {
        try
        {
            stream.Write(bytes);
            stream.Flush();
            return bytes.Length;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            return 0;
        }
    };

    private static int WriteAll(int descriptor, ReadOnlySpan<byte> bytes)
    {
        var done = 0;
        while (done < bytes.Length)
        {
            var written = (int)Write(descriptor, in bytes[done], bytes.Length - done);
            var error = Marshal.GetLastPInvokeError();
            if (written > 0)
                done += written;
            else if (error == WouldBlock)
                _ = DescriptorPoll.Wait(descriptor, Writable, timeout: -1);
            else if (error != Interrupted)
                break;
        }

        return done;
    }

    [DllImport("libc", EntryPoint = "write", SetLastError = true)]
    private static extern nint Write(int descriptor, in byte first, nint count);

    /// <summary>Only for Linux: the function is variadic, which matters on Apple's Arm CPUs.</summary>
    [DllImport("libc", EntryPoint = "fcntl")]
    private static extern int Control(int descriptor, int command, int argument);
}
