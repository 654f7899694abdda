using System.ComponentModel;
using System.Diagnostics;

namespace KvPlatform.Processes;

/// <summary>
/// A process that was started after this one, and its descendants. They have no process group of their own, which
/// would cut them off from the terminal, and from Ctrl+Z.
/// </summary>
internal sealed class ProcessTree : IDisposable
{
    private const int NoSignal = 0;
    private const int Kill = 9;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(25);

    private readonly string _mark;
    private readonly Process? _rootOnWindows;
    private HashSet<(int Id, string Started)> _known = [];

    /// <param name="mark">An entry of the root's environment. On Linux it finds those whose parent has ended.</param>
    public ProcessTree(int root, string mark)
    {
        _mark = mark;
        if (OperatingSystem.IsWindows())
            _rootOnWindows = Open(root);
        else
            Find(process => process.Id == root);
    }

    /// <summary>Notes the present descendants, so that they are still known when their parents have ended.</summary>
    public void Look()
    {
        if (!OperatingSystem.IsWindows())
            Find(process => process.IsMarked || _known.Contains((process.Id, process.Started)));
    }

    /// <summary>Sends SIGTERM to all, and SIGKILL after the grace. Windows has only the second.</summary>
    /// <returns>False if one still runs, such as another user's.</returns>
    public async Task<bool> EndAsync(TimeSpan grace)
    {
        if (OperatingSystem.IsWindows())
            return KillOnWindows(grace);
        Send(EndSignals.Terminate);
        return await RepeatUntilEndedAsync(NoSignal, grace) || await RepeatUntilEndedAsync(Kill, grace);
    }

    public void Dispose() => _rootOnWindows?.Dispose();

    /// <returns>Null if it has ended.</returns>
    private static Process? Open(int id)
    {
        try
        {
            var process = Process.GetProcessById(id);
            // While the handle is open, no other process gets the id.
            _ = process.SafeHandle;
            return process;
        }
        catch (Exception e) when (e is ArgumentException or InvalidOperationException or Win32Exception)
        {
            return null;
        }
    }

    private void Find(Func<RunningProcess, bool> isChosen) => _known =
        [.. RunningProcess.Families(RunningProcess.All(_mark), isChosen).Select(one => (one.Id, one.Started))];

    /// <returns>Whether any was left.</returns>
    private bool Send(int signal)
    {
        Look();
        foreach (var (id, _) in _known)
            SignalRelay.Send(id, signal);
        return _known.Count > 0;
    }

    private async Task<bool> RepeatUntilEndedAsync(int signal, TimeSpan limit)
    {
        var start = TimeProvider.System.GetTimestamp();
        using var timer = new PeriodicTimer(LookInterval);
        while (true)
        {
            // The clock comes first, so that a stall is followed by one more look.
            var isLate = TimeProvider.System.GetElapsedTime(start) >= limit;
            if (!Send(signal))
                return true;
            if (isLate)
                return false;
            await timer.WaitForNextTickAsync();
        }
    }

    private bool KillOnWindows(TimeSpan limit)
    {
        try
        {
            _rootOnWindows?.Kill(entireProcessTree: true);
            return _rootOnWindows?.WaitForExit(limit) ?? true;
        }
        catch (Exception e) when (e is AggregateException or Win32Exception)
        {
            return false;
        }
    }
}
