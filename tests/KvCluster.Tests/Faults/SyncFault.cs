using System.Diagnostics;
using KvTesting.Platform;

namespace KvCluster.Tests.Faults;

/// <summary>
/// Makes the syncs of some files fail with EIO, each thread's first ones from now on, by <c>strace</c> (which has to be
/// installed, and be allowed to trace).
/// </summary>
internal sealed class SyncFault : IDisposable
{
    private readonly Process _strace;

    private SyncFault(Process strace) => _strace = strace;

    public static Task<SyncFault> Begin(int processId, string file, int count) => Begin(processId, [file], count);

    public static Task<SyncFault> Begin(int processId, IEnumerable<string> files, int count) =>
        Inject(processId, files, "fsync,fdatasync", $"error=EIO:when=1..{count}");

    /// <summary>The files cannot even be opened, as if the process had no descriptor left.</summary>
    public static Task<SyncFault> OfDescriptors(int processId, IEnumerable<string> files) =>
        Inject(processId, files, "openat", "error=EMFILE");

    /// <summary>Returns when it is in force.</summary>
    private static async Task<SyncFault> Inject(int processId, IEnumerable<string> files, string calls, string how)
    {
        string[] arguments =
        [
            "-f", "-o", "/dev/null", .. files.SelectMany(file => (string[])["-P", file]),
            "-e", $"trace={calls}", "-e", $"inject={calls}:{how}", "-p", $"{processId}",
        ];
        var fault = new SyncFault(
            Process.Start(new ProcessStartInfo("strace", arguments) { RedirectStandardError = true })!);
        var said = "";
        while (!said.Contains(" attached", StringComparison.Ordinal))
        {
            var line = await fault._strace.StandardError.ReadLineAsync()
                ?? throw new InvalidOperationException($"strace does not trace: {said}");
            said += line;
        }

        return fault;
    }

    /// <summary>strace lets go of the process when it ends.</summary>
    public void Dispose()
    {
        try
        {
            if (!_strace.HasExited)
                Signal.Send(_strace.Id, Signal.Interrupt);
        }
        catch (InvalidOperationException) when (_strace.HasExited)
        {
            // It ends by itself with the traced process, which may happen between the check and the signal.
        }

        _strace.WaitForExit();
        _strace.Dispose();
    }
}
