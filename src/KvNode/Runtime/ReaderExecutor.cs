using Akka.Configuration;
using Akka.Dispatch;
using KvNode.Runtime;
using KvPlatform.Loops;

// Configuration files name this class, so it keeps its name and namespace.
namespace KvNode.Remoting.Sockets;

/// <summary>
/// Runs an actor that all requests share on whichever <see cref="Loop"/> has brought its message, else in the pool.
/// Only for actors that never block. Those of a single request stay on one loop: see <see cref="LoopDispatcher"/>.
/// </summary>
internal sealed class ReaderExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id)
    {
        var loops = NodeLoops.Of(Prerequisites.Settings);
        var kind = Config.GetBoolean("last-in-line", true) ? WorkKind.Gathering : WorkKind.Prompt;
        var followsDisk = Config.GetBoolean("follows-disk");
        return new BorrowedThreads(id, run => loops.Queue(run, kind, followsDisk));
    }
}
