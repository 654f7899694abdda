using System.Collections.Concurrent;

namespace KvCommands.Snapshots;

/// <summary>
/// Works on a few parts at once. Calls to a store block, so it has threads of its own, which it starts as it needs them
/// and keeps until it is disposed.
/// </summary>
/// <param name="atOnce">With 1, <see cref="Start"/> returns only when its work is done.</param>
/// <param name="take">Gets the results in the order of their starts, on the caller's thread.</param>
internal sealed class PartWorkers<T>(int atOnce, Action<T> take) : IDisposable
{
    private readonly Queue<Task<T>> _running = new();
    private readonly BlockingCollection<Action> _waiting = [];
    private readonly List<Task> _threads = [];

    /// <summary>Returns once there is room for more work. Throws the failure of any work that it waits for.</summary>
    public Task Start(Func<T> work)
    {
        var result = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        _running.Enqueue(result.Task);
        if (_threads.Count < _running.Count(task => !task.IsCompleted))
        {
            _threads.Add(Task.Factory.StartNew(
                Work, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        }

        _waiting.Add(() => Run(work, result));
        TakeAllBut(atOnce - 1);
        return result.Task;
    }

    public void Finish() => TakeAllBut(0);

    /// <summary>Waits, so that nothing is written after a clean-up. The first failure is already on its way.</summary>
    public void Dispose()
    {
        _waiting.CompleteAdding();
        foreach (var abandoned in _threads.Concat(_running))
            abandoned.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
        _waiting.Dispose();
    }

    private static void Run(Func<T> work, TaskCompletionSource<T> result)
    {
        try
        {
            result.SetResult(work());
        }
        catch (Exception e)
        {
            result.SetException(e);
        }
    }

    private void Work()
    {
        foreach (var work in _waiting.GetConsumingEnumerable())
            work();
    }

    private void TakeAllBut(int count)
    {
        while (_running.Count > count)
            take(_running.Dequeue().GetAwaiter().GetResult());
    }
}
