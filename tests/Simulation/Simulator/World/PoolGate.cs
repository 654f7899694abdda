namespace Simulator;

/// <summary>
/// The thread pool as a single thread that runs only while the world's thread waits for it. Code that leaves its actor
/// or its synchronization context, as by <c>ConfigureAwait(false)</c>, goes on there, in the order of its coming.
/// </summary>
internal static class PoolGate
{
    private static readonly SemaphoreSlim Parked = new(0);
    private static readonly SemaphoreSlim Released = new(0);

    /// <summary>The pool's thread runs, and the world's waits.</summary>
    public static bool IsOpen { get; private set; }

    /// <summary>From now on the pool runs in <see cref="Drain"/> alone.</summary>
    public static void Close()
    {
        if (!ThreadPool.SetMinThreads(1, 1) || !ThreadPool.SetMaxThreads(1, 1) || ThreadPool.ThreadCount > 1)
            throw new SimulationException(
                $"the thread pool has {ThreadPool.ThreadCount} threads, or does not take 1 as its limit");
        Park();
        Parked.Wait();
    }

    /// <summary>Runs what waits in the pool, and what comes of it there; false if nothing did.</summary>
    public static bool Drain()
    {
        if (ThreadPool.PendingWorkItemCount == 0)
            return false;
        using var context = NoContext.Enter();
        IsOpen = true;
        do
        {
            Park();
            Released.Release();
            Parked.Wait();
        }
        while (ThreadPool.PendingWorkItemCount > 0);
        IsOpen = false;
        return true;
    }

    /// <summary>The pool's thread stops behind what it has to do now.</summary>
    private static void Park() => ThreadPool.UnsafeQueueUserWorkItem(
        static _ =>
        {
            Parked.Release();
            Released.Wait();
        },
        null);
}
