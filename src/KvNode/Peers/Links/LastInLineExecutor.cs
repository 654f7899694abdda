using Akka.Configuration;
using Akka.Dispatch;

namespace KvNode.Peers.Links;

/// <summary>
/// Runs actors on the thread pool, behind all work already queued. On a busy node a <see cref="PeerLink"/> then has
/// more to batch when its turn comes; on an idle node it runs at once.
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
