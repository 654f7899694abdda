using System.ComponentModel;
using System.Runtime.InteropServices;

namespace KvTesting.Platform;

public static class ThreadClock
{
    /// <summary><c>CLOCK_THREAD_CPUTIME_ID</c>.</summary>
    private static readonly int UnixClock = OperatingSystem.IsMacOS() ? 16 : 3;

    /// <summary>The CPU time that the calling thread has used.</summary>
    public static TimeSpan Used() => OperatingSystem.IsWindows() ? OnWindows() : OnUnix();

    private static TimeSpan OnWindows() =>
        GetThreadTimes(GetCurrentThread(), out _, out _, out var kernel, out var user)
            ? TimeSpan.FromTicks(kernel + user)
            : throw new Win32Exception(Marshal.GetLastPInvokeError());

    private static TimeSpan OnUnix()
    {
        // A timespec of a 64-bit system: seconds, and nanoseconds.
        var time = new long[2];
        return GetTime(UnixClock, time) == 0
            ? TimeSpan.FromTicks(time[0] * TimeSpan.TicksPerSecond + time[1] / TimeSpan.NanosecondsPerTick)
            : throw new Win32Exception(Marshal.GetLastPInvokeError());
    }

    [DllImport("libc", EntryPoint = "clock_gettime", SetLastError = true)]
    private static extern int GetTime(int clock, [Out] long[] time);

    [DllImport("kernel32")]
    private static extern nint GetCurrentThread();

    [DllImport("kernel32", SetLastError = true)]
    private static extern bool GetThreadTimes(
        nint thread, out long start, out long end, out long kernel, out long user);
}
