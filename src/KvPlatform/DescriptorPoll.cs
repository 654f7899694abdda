namespace KvPlatform;

/// <summary><c>poll(2)</c> for one descriptor, on Linux and macOS.</summary>
internal static class DescriptorPoll
{
    /// <summary><c>EINTR</c>.</summary>
    private const int Interrupted = 4;

    /// <param name="timeout">In milliseconds; -1 = none.</param>
    /// <returns>The events that have occurred; 0 after a timeout or a failure.</returns>
    public static int Wait(int descriptor, short requested, int timeout)
    {
        var request = new PollRequest { Descriptor = descriptor, Requested = requested, Returned = 0 };
        int ready;
        do
            ready = Poll(ref request, 1, timeout);
        while (ready < 0 && Marshal.GetLastPInvokeError() == Interrupted);

        return ready > 0 ? request.Returned : 0;
    }

    /// <param name="count">It has 32 bits on macOS, which reads the lower half of the same register.</param>
    [DllImport("libc", EntryPoint = "poll", SetLastError = true)]
    private static extern int Poll(ref PollRequest request, nuint count, int timeout);

    [StructLayout(LayoutKind.Sequential)]
    private struct PollRequest
    {
        public int Descriptor;
        public short Requested;
        public short Returned;
    }
}
