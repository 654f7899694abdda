namespace KvPlatform.Processes;

/// <summary>A process that was started after this one, and its descendants.</summary>
/// <param name="mark">An entry of the root's environment, as <c>NAME=value</c>, that no other process has.</param>
/// <param name="lineage">Null if the root runs in no <see cref="ProcessScope"/>.</param>
internal sealed class ProcessTree(string mark, Lineage? lineage) : IDisposable
{
    private const int Kill = 9;

    private static readonly TimeSpan LookInterval = TimeSpan.FromMilliseconds(25);

    private readonly IProcessFamily _family =
        OperatingSystem.IsWindows() ? new WindowsFamily(lineage) : new UnixFamily(mark, lineage);

    public ProcessTree(int root, string mark, Lineage? lineage = null)
        : this(mark, lineage) => SetRoot(root);

    public void SetRoot(int id) => _family.SetRoot(id);

    /// <summary>Notes the present descendants, so that they are still known when their parents have ended.</summary>
    /// <returns>The ids of those that run.</returns>
    /// <remarks>One look misses a process whose parent starts it and ends meanwhile.</remarks>
    public IReadOnlyList<int> Look() => _family.Look() is { Count: > 0 } running ? running : _family.Look();

    /// <summary>Notes whom the owner has adopted, which the system forgets if the owner is killed. Cheap.</summary>
    public void NoteOrphans() => (_family as UnixFamily)?.NoteOrphans();

    /// <summary>Sends SIGTERM to all, and SIGKILL after the grace. Windows has only the second.</summary>
    /// <returns>The ids of those that still run, such as another user's.</returns>
    public async Task<IReadOnlyList<int>> EndAsync(TimeSpan grace)
    {
        Send(Look(), EndSignals.Terminate);
        return await WaitAsync(grace) is [] ? [] : await WaitAsync(grace, kills: true);
    }

    /// <returns>The ids of those that still run after the limit.</returns>
    public async Task<IReadOnlyList<int>> WaitAsync(TimeSpan limit, bool kills = false)
    {
        var start = TimeProvider.System.GetTimestamp();
        using var timer = new PeriodicTimer(LookInterval);
        while (true)
        {
            // The clock comes first, so that a stall is followed by one more look.
            var isLate = TimeProvider.System.GetElapsedTime(start) >= limit;
            var running = Look();
            if (kills)
                Send(running, Kill);
            if (isLate || running is [])
                return running;
            await timer.WaitForNextTickAsync();
        }
    }

    public void Dispose() => (_family as IDisposable)?.Dispose();

    private void Send(IReadOnlyList<int> processes, int signal)
    {
        foreach (var id in processes)
            _family.Send(id, signal);
    }
}
