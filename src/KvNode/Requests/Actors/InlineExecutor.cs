using Akka.Configuration;
using Akka.Dispatch;

namespace KvNode.Requests;

/// <summary>
/// Runs an idle actor on the thread that sends it a message. A busy actor's mailbox queues the message as usual, so it
/// still handles one at a time. Only for actors that never block and get few messages: each turn nests on the stack.
/// </summary>
internal sealed class InlineExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new Caller(id);

    private sealed class Caller(string id) : ExecutorService(id)
    {
        public override void Execute(IRunnable run) => run.Run();

        public override void Shutdown()
        {
            // It has no threads.
        }
    }
}
