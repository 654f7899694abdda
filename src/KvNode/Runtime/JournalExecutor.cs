using Akka.Configuration;
using Akka.Dispatch;

namespace KvNode.Runtime;

/// <summary>Runs actors on the <see cref="JournalThreads"/>; without loops, in the pool.</summary>
internal sealed class JournalExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) => new BorrowedThreads(
        id, NodeLoops.Of(Prerequisites.Settings).Journal is { } journal
            ? run => journal.Actors.Post(run)
            : PoolExecutor.Queue);
}
