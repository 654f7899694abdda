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
    }

    [DllImport("libc", EntryPoint = "kill", SetLastError = true)]
    private static extern int SysKill(int processId, int signal);
}
