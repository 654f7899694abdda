using System.Diagnostics;

namespace KvPlatform;

/// <summary>
/// Ends a crashed process that would otherwise hang. The runtime prints an unhandled exception in a state in which no
/// garbage collection can suspend its thread. If that write blocks, the next collection stops all managed threads for
/// ever. So on Unix the timer is the kernel's, and its handler is native code.
/// </summary>
internal static class AbortTimer
{
    // SIGABRT, SIGALRM and SIG_DFL, on Linux and macOS.
    private const int AbortSignal = 6;
    private const int AlarmSignal = 14;
    private const nint DefaultHandler = 0;

    /// <param name="limit">Whole seconds, one at least.</param>
    public static void Start(TimeSpan limit)
    {
        if (OperatingSystem.IsWindows())
        {
            BackgroundThread.Start("crash timer", nice: 0, () => KillAfter(limit));
            return;
        }

        // The alarm would end most processes by itself, but not the first one of a container.
        var abort = NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "abort");
        _ = SetHandler(AbortSignal, DefaultHandler);
        _ = SetHandler(AlarmSignal, abort);
        _ = Alarm((uint)limit.TotalSeconds);
    }

    private static void KillAfter(TimeSpan limit)
    {
        using var never = new ManualResetEventSlim();
        never.Wait(limit);
        using var process = Process.GetCurrentProcess();
        process.Kill();
    }

    [DllImport("libc", EntryPoint = "signal")]
    private static extern nint SetHandler(int signal, nint handler);

    [DllImport("libc", EntryPoint = "alarm")]
    private static extern uint Alarm(uint seconds);
}
