using System.Runtime.InteropServices;

namespace KvTesting.Platform;

/// <summary>How each system starts and pauses a process, and reports its crash.</summary>
internal static class ProcessControl
{
    /// <summary>Whether one process can ask another to stop with a <see cref="Signal"/>.</summary>
    public static bool HasSignals => !OperatingSystem.IsWindows();

    /// <remarks>
    /// What a shell runs in the background ignores interrupts, and all that it starts inherits that. Only GNU's
    /// <c>env</c> can undo it.
    /// </remarks>
    public static ProcessStartInfo Command(string program, IReadOnlyList<string> arguments) => OperatingSystem.IsLinux()
        ? new ProcessStartInfo("env", ["--default-signal=INT", program, .. arguments])
        : new ProcessStartInfo(program, arguments);

    /// <summary>On Windows, each pause needs its own <see cref="Resume"/>.</summary>
    public static void Pause(Process process)
    {
        if (HasSignals)
            Signal.Send(process.Id, Signal.Stop);
        else
            Check(NtSuspendProcess(process.SafeHandle), $"pausing process {process.Id}");
    }

    public static void Resume(Process process)
    {
        if (HasSignals)
            Signal.Send(process.Id, Signal.Continue);
        else
            Check(NtResumeProcess(process.SafeHandle), $"resuming process {process.Id}");
    }

    /// <summary>A shell, and .NET, report an end by a signal as 128 plus its number.</summary>
    public static bool IsCrash(int exitCode) => unchecked((uint)exitCode) switch
    {
        // SIGILL, SIGABRT and SIGSEGV.
        132 or 134 or 139 => true,
        // SIGBUS.
        135 => OperatingSystem.IsLinux(),
        138 => OperatingSystem.IsMacOS(),
        // Windows: an access violation, an illegal instruction, a stack overflow, a damaged heap, and an abort.
        0xC0000005 or 0xC000001D or 0xC00000FD or 0xC0000374 or 0xC0000409 => true,
        // .NET on Windows: an unhandled exception, Environment.FailFast, and an error of the runtime.
        0xE0434352 or 0x80131623 or 0x80131506 => true,
        _ => false,
    };

    private static void Check(int status, string action)
    {
        if (status < 0)
            throw new InvalidOperationException($"{action} failed: status 0x{status:X8}");
    }

    // The documented calls suspend one thread at a time, and so miss those that start meanwhile.
    [DllImport("ntdll")]
    private static extern int NtSuspendProcess(SafeHandle process);

    [DllImport("ntdll")]
    private static extern int NtResumeProcess(SafeHandle process);
}
