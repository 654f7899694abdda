using Akka.Dispatch;

namespace KvNode.Runtime;

/// <summary>An executor whose threads belong to others, such as the loops or the pool.</summary>
internal sealed class BorrowedThreads(string id, Action<IRunnable> queue) : ExecutorService(id)
{
    public override void Execute(IRunnable run) => queue(run);

    public override void Shutdown()
    {
        // Their owner ends the threads.
    }
}
