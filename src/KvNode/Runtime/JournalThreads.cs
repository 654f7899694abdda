using KvPlatform.Loops;

namespace KvNode.Runtime;

/// <summary>
/// Two threads that may block. One runs the journal's actors, so that a commit passes them all without a wake-up. The
/// other one, the writer, waits for the disk: while that hangs, the actors still time the write out and answer others.
/// As a scheduler, it runs tasks on the writer.
/// </summary>
internal sealed class JournalThreads : TaskScheduler, IDisposable
{
    private readonly Loop _writer = new("journal writer", mayBlock: true);

    public Loop Actors { get; } = new("journal", mayBlock: true);

    public bool IsWriter => _writer.IsOwnThread;

    /// <inheritdoc cref="Loop.Ended"/>
    public Task Ended => Task.WhenAll(Actors.Ended, _writer.Ended);

    /// <summary>Calls a function on the writer once an earlier call has ended; without loops, in the pool.</summary>
    /// <remarks>Whoever awaits the result goes on on that thread, since the task hides its scheduler.</remarks>
    public static Task<T> WriteAfter<T>(NodeLoops loops, Task earlier, Func<T> call, CancellationToken cancellation) =>
        earlier.ContinueWith(
            _ => call(), cancellation, TaskContinuationOptions.LazyCancellation | TaskContinuationOptions.HideScheduler,
            loops.Journal ?? Default);

    public void Dispose()
    {
        Actors.Dispose();
        _writer.Dispose();
    }

    protected override void QueueTask(Task task) => _writer.Post(new Call(this, task));

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

    /// <summary>Only debuggers ask, and a loop does not show its queue.</summary>
    protected override IEnumerable<Task>? GetScheduledTasks() => null;

    private sealed class Call(JournalThreads scheduler, Task task) : IThreadPoolWorkItem
    {
        public void Execute() => scheduler.TryExecuteTask(task);
    }
}
