using System.Runtime.CompilerServices;
using KvNode.Repair.Exchange;
using KvNode.Repair.Moves;

namespace KvNode.Tests.Repair;

public sealed class WorkersTests
{
    private readonly IOException _failedSave = new("no space left");

    [Fact]
    public async Task A_failed_save_is_thrown_after_the_last_worker_and_before_a_change_of_the_ring()
    {
        var last = new TaskCompletionSource();
        var ends = new Queue<Task>([Task.FromException(new RepairException("moved")), Fail(), last.Task]);

        var all = Workers.RunAsync(3, ends.Dequeue);
        Assert.False(all.IsCompleted);
        last.SetException(new RepairException("moved"));

        Assert.Same(_failedSave, await Assert.ThrowsAsync<IOException>(() => all));
    }

    [Fact]
    public void A_failed_save_is_no_unobserved_exception_if_another_worker_never_ends()
    {
        var isUnobserved = false;
        TaskScheduler.UnobservedTaskException += Note;
        var run = Abandon();

        GC.Collect();
        GC.WaitForPendingFinalizers();
        TaskScheduler.UnobservedTaskException -= Note;

        Assert.Equal((false, false), (run.IsAlive, isUnobserved));

        void Note(object? sender, UnobservedTaskExceptionEventArgs failed) =>
            isUnobserved |= failed.Exception.InnerExceptions.Contains(_failedSave);
    }

    private Task Fail() => Task.FromException(_failedSave);

    [MethodImpl(MethodImplOptions.NoInlining)]
    private WeakReference Abandon() =>
        new(Workers.RunAsync(2, new Queue<Task>([Fail(), new TaskCompletionSource().Task]).Dequeue));
}
