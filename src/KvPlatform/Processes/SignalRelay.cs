using System.ComponentModel;
using System.Diagnostics;
using Microsoft.Win32.SafeHandles;

namespace KvPlatform.Processes;

/// <summary>Passes signals on to a child, but not twice: many programs take a second Ctrl+C for "end now".</summary>
internal sealed class SignalRelay(Process child)
{
    private const int BrokenPipe = 13;

    private readonly bool _hadTerminal = !OperatingSystem.IsWindows() && ForegroundGroup() is not null;

    /// <summary>
    /// The runtime ignores SIGPIPE, and a child would inherit that, so that <c>yes | head</c> complains. A handler
    /// is not inherited, and <c>getpid</c> is one that does nothing.
    /// </summary>
    public static void LetChildrenEndAtBrokenPipes()
    {
        if (!OperatingSystem.IsWindows()
            && NativeLibrary.TryGetExport(NativeLibrary.GetMainProgramHandle(), "getpid", out var nothing))
            _ = SetHandler(BrokenPipe, nothing);
    }

    /// <summary>It has no effect on a process that has ended, or that is another user's.</summary>
    public static void Send(int process, int signal)
    {
        try
        {
            using var handle = SafeProcessHandle.TryOpen(process, out var opened) ? opened : null;
            handle?.Signal((PosixSignal)signal);
        }
        catch (Exception e) when (e is Win32Exception or UnauthorizedAccessException)
        {
            // It is another user's. The next look at the processes finds that it has survived.
        }
    }

    public void PassOn(int signal)
    {
        // A console of Windows tells all its programs.
        if (OperatingSystem.IsWindows() || child.HasExited)
            return;
        var foreground = ForegroundGroup();
        var group = GroupOf(child.Id);
        var facts = new TerminalFacts(
            IsChildInForeground: foreground == group,
            HasClosed: _hadTerminal && foreground is null,
            SharesJob: group == GroupOf(0) && SessionOf(0) != Environment.ProcessId);
        if (!facts.HasReachedChild(signal))
            Send(child.Id, signal);
    }

    /// <returns>Null without a controlling terminal.</returns>
    private static int? ForegroundGroup()
    {
        var terminal = Open("/dev/tty", flags: 0);
        if (terminal < 0)
            return null;
        var group = ForegroundGroupOf(terminal);
        _ = Close(terminal);
        return group < 0 ? null : group;
    }

    [DllImport("libc", EntryPoint = "signal")]
    private static extern nint SetHandler(int signal, nint handler);

    [DllImport("libc", EntryPoint = "getpgid")]
    private static extern int GroupOf(int process);

    [DllImport("libc", EntryPoint = "getsid")]
    private static extern int SessionOf(int process);

    [DllImport("libc", EntryPoint = "tcgetpgrp")]
    private static extern int ForegroundGroupOf(int terminal);

    [DllImport("libc", EntryPoint = "open")]
    private static extern int Open([MarshalAs(UnmanagedType.LPUTF8Str)] string path, int flags);

    [DllImport("libc", EntryPoint = "close")]
    private static extern int Close(int descriptor);
}
