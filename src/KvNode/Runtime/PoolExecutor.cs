using Akka.Configuration;
using Akka.Dispatch;

namespace KvNode.Runtime;

/// <summary>
/// Akka's default executor, except that an actor which the journal's writer wakes runs with the journal's actors. That
/// is the resequencer of Akka.Persistence: it passes on the end of each commit, and cannot be given a dispatcher.
/// </summary>
internal sealed class PoolExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public static void Queue(IRunnable run) => ThreadPool.UnsafeQueueUserWorkItem(run, preferLocal: true);

    public override ExecutorService Produce(string id)
    {
        var journal = NodeLoops.Of(Prerequisites.Settings).Journal;
        return new BorrowedThreads(id, run =>
        {
            if (journal is { IsWriter: true })
                journal.Actors.Post(run);
            else
                Queue(run);
        });
    }
}
