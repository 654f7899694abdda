using Akka.Configuration;
using Akka.Dispatch;

namespace KvNode.Peers.Links;

/// <summary>
/// Runs actors on the threads of the process, behind all that is due there already: so a <see cref="PeerLink"/> finds
/// more to send when its turn comes, and on an idle node its turn is now.
/// </summary>
internal sealed class LastInLineExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new Threads(id);

    private sealed class Threads(string id) : ExecutorService(id)
    {
        /// <summary>A thread has a queue of its own for what its work sets going, and takes that first.</summary>
        public override void Execute(IRunnable run) => ThreadPool.UnsafeQueueUserWorkItem(run, preferLocal: false);

        public override void Shutdown()
        {
            // The threads are those of the process.
        }
    }
}
