namespace KvCommands.Tests.Model.Time;

/// <summary>Starts each task as a step, and on the pool, where the <see cref="Scheduler"/> sees it run.</summary>
internal sealed class StepScheduler(Scheduler scheduler) : TaskScheduler
{
    protected override void QueueTask(Task task) =>
        scheduler.After(TimeSpan.Zero, () => ThreadPool.QueueUserWorkItem(_ => TryExecuteTask(task)));

    protected override bool TryExecuteTaskInline(Task task, bool taskWasPreviouslyQueued) => false;

    protected override IEnumerable<Task> GetScheduledTasks() => [];
}
