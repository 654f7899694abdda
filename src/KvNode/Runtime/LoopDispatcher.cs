using Akka.Configuration;
using Akka.Dispatch;
using KvPlatform.Loops;

namespace KvNode.Runtime;

/// <summary>Keeps actors on one <see cref="Loop"/>: its front, and the actors of its requests.</summary>
internal sealed class LoopDispatcher : MessageDispatcherConfigurator
{
    private readonly Dispatcher _dispatcher;

    private LoopDispatcher(Config config, IDispatcherPrerequisites prerequisites, Loop loop)
        : base(config, prerequisites) => _dispatcher = new Dispatcher(
            this, Config.GetString("id"), Config.GetInt("throughput"), throughputDeadlineTime: null, new OnLoop(loop),
            Config.GetTimeSpan("shutdown-timeout"));

    /// <returns>A dispatcher for each loop of the system; without loops, only the default dispatcher.</returns>
    public static MessageDispatcher[] RegisterAll(ActorSystem system)
    {
        var dispatchers = system.Dispatchers;
        var loops = NodeLoops.Of(system).All;
        return loops.Count == 0 ? [dispatchers.DefaultGlobalDispatcher] : [.. loops.Select(Register)];

        MessageDispatcher Register(Loop loop, int index)
        {
            var id = $"akka.actor.loop-{index + 1}";
            var config = ConfigurationFactory.ParseString($"id = \"{id}\"")
                .WithFallback(dispatchers.DefaultDispatcherConfig);
            dispatchers.RegisterConfigurator(id, new LoopDispatcher(config, dispatchers.Prerequisites, loop));
            return dispatchers.Lookup(id);
        }
    }

    public override MessageDispatcher Dispatcher() => _dispatcher;

    /// <summary>A coordinator may have to wait until the clock has saved its ceiling.</summary>
    private sealed class OnLoop(Loop loop) : ExecutorServiceFactory
    {
        public override ExecutorService Produce(string id) =>
            new BorrowedThreads(id, run => loop.Post(run, WorkKind.MayWait));
    }
}
