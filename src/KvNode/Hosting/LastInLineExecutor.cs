using Akka.Configuration;
using Akka.Dispatch;

namespace KvNode.Hosting;

/// <summary>
/// Runs actors on the thread pool, behind all work already queued. A busy node then takes many requests through one
/// step before the next: that step's code stays in the processor's caches, and links have more to batch. On an idle
/// node an actor runs at once.
/// </summary>
internal sealed class LastInLineExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new Threads(id);

    private sealed class Threads(string id) : ExecutorService(id)
    {
        /// <summary>Uses the global queue, because a pool thread serves its local queue first.</summary>
        public override void Execute(IRunnable run) => ThreadPool.UnsafeQueueUserWorkItem(run, preferLocal: false);

        public override void Shutdown()
        {
            // The thread pool belongs to the process.
        }
    }
}
