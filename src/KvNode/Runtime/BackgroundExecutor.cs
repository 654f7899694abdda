using Akka.Configuration;
using Akka.Dispatch;
using KvNode.Runtime;

// Configuration files name this class, so it keeps its namespace.
namespace KvNode.Hosting;

/// <summary>Runs actors on a fixed number of <see cref="KvPlatform.BackgroundThread"/>s.</summary>
internal sealed class BackgroundExecutor(Config config, IDispatcherPrerequisites prerequisites)
    : ExecutorServiceConfigurator(config, prerequisites)
{
    public override ExecutorService Produce(string id) =>
        new SleepingThreads(id, "background", Config.GetInt("threads"), Config.GetInt("nice"));
}
