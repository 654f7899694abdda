using Akka.Configuration;
using Akka.Dispatch;
using KvNode.Runtime;

// Configuration files name this class, so it keeps its namespace.
namespace KvNode.Remoting.Sockets;

/// <summary>
/// Runs an actor on the <see cref="ReaderThread"/> that has brought its message, else on the thread pool. Only for
/// actors that never block there.
/// </summary>
internal sealed class ReaderExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new Threads(id, Config.GetBoolean("last-in-line", true));

    private sealed class Threads(string id, bool isLastInLine) : ExecutorService(id)
    {
        public override void Execute(IRunnable run) => ReaderThread.Queue(run, preferLocal: !isLastInLine);

        public override void Shutdown()
        {
            // The threads belong to the connections and to the process.
        }
    }
}
