using System.Runtime.InteropServices;

namespace KvNode.Platform;

/// <summary>
/// Notices that the reader of standard output has gone, as <c>head</c> does. The console's stream hides that, and a
/// quiet watch would not write anyway.
/// </summary>
internal static class ClosedPipe
{
    // POLLERR, POLLHUP and EINTR.
    private const short Error = 0x8;
    private const short HungUp = 0x10;
    private const int Interrupted = 4;

    /// <summary>Completes when the reader has gone; for a file, or on Windows, never.</summary>
    public static Task WaitAsync()
    {
        var closed = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        if (!OperatingSystem.IsWindows())
            new Thread(() => Await(closed)) { IsBackground = true, Name = "closed pipe" }.Start();
        return closed.Task;
    }

    private static void Await(TaskCompletionSource closed)
    {
        // Without any requested event, poll(2) reports only errors and hang-ups.
        var output = new PollRequest { Descriptor = 1, Requested = 0, Returned = 0 };
        int ready;
        do
            ready = Poll(ref output, 1, timeout: -1);
        while (ready < 0 && Marshal.GetLastPInvokeError() == Interrupted);

        if (ready > 0 && (output.Returned & (Error | HungUp)) != 0)
            closed.SetResult();
    }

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
