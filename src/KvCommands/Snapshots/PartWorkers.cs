namespace KvCommands.Snapshots;

/// <summary>Works on a few parts at once. Each has its own thread, since calls to a store block.</summary>
/// <param name="atOnce">With 1, <see cref="Start"/> returns only when its work is done.</param>
/// <param name="take">Gets the results in the order of their starts, on the caller's thread.</param>
internal sealed class PartWorkers<T>(int atOnce, Action<T> take) : IDisposable
{
    private readonly Queue<Task<T>> _running = new();

    /// <summary>Returns once there is room for more work. Throws the failure of any work that it waits for.</summary>
    public Task Start(Func<T> work)
    {
        var started = Task.Factory.StartNew(
            work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        _running.Enqueue(started);
        TakeAllBut(atOnce - 1);
        return started;
    }

    public void Finish() => TakeAllBut(0);

    /// <summary>Waits, so that nothing is written after a clean-up. The first failure is already on its way.</summary>
    public void Dispose()
    {
        foreach (Task abandoned in _running)
            abandoned.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
    }

    private void TakeAllBut(int count)
    {
        while (_running.Count > count)
            take(_running.Dequeue().GetAwaiter().GetResult());
    }
}
