using Akka.Configuration;
using Akka.Dispatch;

namespace KvNode.Hosting;

/// <summary>Configurations of released versions name it. It runs actors on the thread pool, in order.</summary>
internal class LastInLineExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new Threads(id);

    private sealed class Threads(string id) : ExecutorService(id)
    {
        public override void Execute(IRunnable run) => ThreadPool.UnsafeQueueUserWorkItem(run, preferLocal: false);

        public override void Shutdown()
        {
            // The thread pool belongs to the process.
        }
    }
}
