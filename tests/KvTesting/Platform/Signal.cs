using System.Runtime.InteropServices;

namespace KvTesting.Platform;

/// <summary>POSIX signals, for processes that the tests started. Windows has none.</summary>
public static class Signal
{
    public const int Hangup = 1;
    public const int Interrupt = 2;
    public const int Quit = 3;
    public const int Kill = 9;
    public const int Terminate = 15;

    public static readonly int Continue = OperatingSystem.IsMacOS() ? 19 : 18;
    public static readonly int Stop = OperatingSystem.IsMacOS() ? 17 : 19;

    public static void Send(int processId, int signal)
    {
        if (SysKill(processId, signal) != 0)
            throw new InvalidOperationException(
                $"signal {signal} to process {processId} failed: errno {Marshal.GetLastPInvokeError()}");
        // The limit is for a child that was stopped already, and so is not reported again.
        if (signal == Stop && OperatingSystem.IsMacOS())
            SpinWait.SpinUntil(() => CollectStop(processId), TimeSpan.FromSeconds(2));
    }

    /// <summary>
    /// macOS reports a stopped child among those that have ended. Until that report is collected, .NET 10 spins, and
    /// starts no process.
    /// </summary>
    /// <returns>False if the process is a child of this one, and has no report yet.</returns>
    private static bool CollectStop(int processId)
    {
        const int ById = 1, NoHang = 1, Stopped = 8;
        var report = new int[32];
        return WaitFor(ById, processId, report, Stopped | NoHang) != 0 || report[0] != 0;
    }

    [DllImport("libc", EntryPoint = "waitid")]
    private static extern int WaitFor(int kind, int processId, [Out] int[] report, int options);

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    private static extern int SysKill(int processId, int signal);
}
