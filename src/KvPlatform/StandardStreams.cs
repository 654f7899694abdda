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
}
