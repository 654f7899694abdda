using Akka.Configuration;
using Akka.Dispatch;

namespace KvNode.Runtime;

/// <summary>
/// Gives each actor a thread, as Akka's <c>PinnedDispatcher</c> does. Akka's thread spins after every message, which
/// costs more than the periodic checks of an idle node themselves.
/// </summary>
internal sealed class OwnThreadDispatcher(Config config, IDispatcherPrerequisites prerequisites)
    : MessageDispatcherConfigurator(config, prerequisites)
{
    public override MessageDispatcher Dispatcher() => new PinnedDispatcher(
        this, Config.GetString("id"), Config.GetInt("throughput"), Config.GetTimeSpan("throughput-deadline-time").Ticks,
        new OneThread(), Config.GetTimeSpan("shutdown-timeout"));

    private sealed class OneThread : ExecutorServiceFactory
    {
        public override ExecutorService Produce(string id) => new SleepingThreads(id, "blocking", count: 1, nice: 0);
    }
}
