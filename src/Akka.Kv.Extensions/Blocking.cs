namespace Akka.Kv.Extensions;

/// <summary>
/// Waits for a call on behalf of a synchronous interface. The call needs the thread pool to finish, and the pool
/// replaces blocked threads at only a few a second, so a burst would time out on a healthy ring. Each waiting pool
/// thread therefore raises the pool's minimum by one. Where the application has fixed that minimum, a call that has
/// failed for lack of threads is repeated.
/// </summary>
/// <remarks>
/// <see cref="HttpClient.Send(HttpRequestMessage)"/> is no way out: it connects on the pool too, and skips the
/// application's asynchronous handlers.
/// </remarks>
internal static class Blocking
{
    /// <summary>The client takes the ring for down by then, and gives each attempt little time.</summary>
    private static readonly TimeSpan AfterStarving = TimeSpan.FromSeconds(3);

    private static readonly TimeSpan LongestDelay = TimeSpan.FromMilliseconds(500);
    private static readonly Lock Gate = new();
    private static long _starvedAt;

    private static bool HasJustStarved =>
        Volatile.Read(ref _starvedAt) is not 0 and var at && TimeProvider.System.GetElapsedTime(at) < AfterStarving;

    public static T Wait<T>(Func<Task<T>> start) => Finish(start).GetAwaiter().GetResult();

    public static void Wait(Func<Task> start) => Finish(start).GetAwaiter().GetResult();

    private static TTask Finish<TTask>(Func<TTask> start)
        where TTask : Task
    {
        while (true)
        {
            var call = start();
            if (TryWaitReplaced(call))
                return call;
            WaitWatchingPool(call);
            if (!HasJustStarved || !IsTimeout(call.Exception?.InnerException))
                return call;
        }
    }

    private static bool IsTimeout(Exception? error) =>
        error is KvUnavailableException { StatusCode: null, InnerException: null or OperationCanceledException };

    private static bool TryWaitReplaced(Task call)
    {
        if (call.IsCompleted || !Thread.CurrentThread.IsThreadPoolThread || !TryAddThreads(1))
            return false;
        try
        {
            WaitFor(call);
            return true;
        }
        finally
        {
            _ = TryAddThreads(-1);
        }
    }

    /// <summary>Waits for the call, and meanwhile watches how long the pool's queue takes.</summary>
    private static void WaitWatchingPool(Task call)
    {
        var ended = Task.WhenAny(call);
        while (!ended.Wait(LongestDelay / 10))
        {
            var marker = new TaskCompletionSource();
            ThreadPool.UnsafeQueueUserWorkItem(reached => reached.SetResult(), marker, preferLocal: false);
            while (!marker.Task.Wait(LongestDelay))
                Volatile.Write(ref _starvedAt, TimeProvider.System.GetTimestamp());
        }
    }

    /// <summary>The task keeps its exception.</summary>
    private static void WaitFor(Task task) =>
        task.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();

    /// <returns>False if the application has fixed or capped the pool's size.</returns>
    private static bool TryAddThreads(int count)
    {
        lock (Gate)
        {
            ThreadPool.GetMinThreads(out var workers, out var ports);
            return ThreadPool.SetMinThreads(workers + count, ports);
        }
    }
}
