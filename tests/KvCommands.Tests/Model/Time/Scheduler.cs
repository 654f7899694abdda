using System.Diagnostics;

namespace KvCommands.Tests.Model.Time;

/// <summary>
/// Virtual time. It runs one step after another on the thread that made it, and with each step whatever awaits that
/// step. The commands also use the thread pool, so a step begins only when the pool has come to rest.
/// </summary>
internal sealed class Scheduler
{
    public static readonly DateTimeOffset Start = new(2030, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The fewest busy threads that the pool has had. The test runner keeps some for itself.</summary>
    private static int _restingThreads = int.MaxValue;

    private readonly PriorityQueue<Action, (long Due, long Number)> _steps = new();
    private readonly Lock _gate = new();
    private readonly Thread _thread = Thread.CurrentThread;
    private long _ticks;
    private long _scheduled;
    private int _blockedThreads;

    public DateTimeOffset Now => Start.AddTicks(Volatile.Read(ref _ticks));

    public bool IsOwnThread => Thread.CurrentThread == _thread;

    public void After(TimeSpan delay, Action step)
    {
        lock (_gate)
            _steps.Enqueue(step, (_ticks + Math.Max(delay.Ticks, 0), _scheduled++));
    }

    /// <summary>What follows it runs on the scheduler's thread.</summary>
    public Task DelayAsync(TimeSpan delay)
    {
        var passed = new TaskCompletionSource();
        After(delay, passed.SetResult);
        return passed.Task;
    }

    /// <summary>
    /// Lets time pass during a call that blocks. It takes none on a thread that a command has started, since the
    /// thread that waits for it would keep the pool from resting.
    /// </summary>
    public void Block(TimeSpan length)
    {
        if (IsOwnThread)
        {
            var passed = DelayAsync(length);
            RunUntil(() => passed.IsCompleted);
        }
        else if (Thread.CurrentThread.IsThreadPoolThread)
        {
            BlockPoolThread(length);
        }
    }

    public void RunUntil(Func<bool> isDone)
    {
        for (AwaitRest(); !isDone(); AwaitRest())
            TakeStep()();
    }

    /// <summary>Runs on until no thread is left in <see cref="Block"/>.</summary>
    public void ReleaseThreads() => RunUntil(() => Volatile.Read(ref _blockedThreads) == 0);

    private static int BusyThreads()
    {
        ThreadPool.GetMaxThreads(out var most, out _);
        ThreadPool.GetAvailableThreads(out var available, out _);
        return most - available;
    }

    private Action TakeStep()
    {
        lock (_gate)
        {
            if (!_steps.TryDequeue(out var step, out var time))
                throw new InvalidOperationException("Something waits, but nothing is left to happen.");
            Volatile.Write(ref _ticks, time.Due);
            return step;
        }
    }

    private void BlockPoolThread(TimeSpan length)
    {
        var passed = new SemaphoreSlim(0);
        lock (_gate)
        {
            _blockedThreads++;
            After(length, () =>
            {
                lock (_gate)
                    _blockedThreads--;
                passed.Release();
            });
        }

        passed.Wait();
    }

    private void AwaitRest()
    {
        var start = Stopwatch.GetTimestamp();
        while (!IsAtRest())
        {
            if (Stopwatch.GetElapsedTime(start) > Eventually.Patience)
                throw new TimeoutException("The thread pool does not come to rest. Does a command block or spin?");
            Thread.Yield();
        }
    }

    private bool IsAtRest()
    {
        var blocked = Volatile.Read(ref _blockedThreads);
        var running = BusyThreads() - blocked;
        _restingThreads = Math.Min(_restingThreads, running);
        return running == _restingThreads && ThreadPool.PendingWorkItemCount == 0 && BusyThreads() - blocked == running;
    }
}
