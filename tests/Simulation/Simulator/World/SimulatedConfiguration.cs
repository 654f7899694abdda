using Akka.Configuration;

namespace Simulator;

/// <summary>Writes the configuration of simulated actor systems.</summary>
internal static class SimulatedConfiguration
{
    private static readonly string[] OwnDispatchers =
    [
        "akka.actor.default-dispatcher",
        "akka.actor.internal-dispatcher",
        "akka.actor.default-blocking-io-dispatcher",
        "akka.persistence.dispatchers.default-plugin-dispatcher",
        "akka.persistence.dispatchers.default-replay-dispatcher",
        "akka.persistence.dispatchers.default-stream-dispatcher",
        "akka.remote.default-remote-dispatcher",
        "akka.remote.backoff-remote-dispatcher",
    ];

    /// <summary>Makes a plugin that has a configuration already the simulated journal; goes on top of that.</summary>
    /// <param name="path">of the journal's plugin</param>
    public static Config JournalAt(string path) => ConfigurationFactory.ParseString($$"""
        akka.persistence.journal.plugin = "{{path}}"
        {{path}} {
          class = "{{NameOf<SimulatedJournal>()}}"
          plugin-dispatcher = "akka.actor.default-dispatcher"
        }
        """);

    public static Config Of(SimulatedNode node, IEnumerable<string> dispatchers)
    {
        var lines = OwnDispatchers.Concat(dispatchers)
            .Select(path => $"{path} {{ type = \"{NameOf<SimulatedDispatcherConfigurator>()}\" }}");
        return ConfigurationFactory.ParseString($$"""
            akka.simulation.node = "{{node.Name}}"
            akka.scheduler.implementation = "{{NameOf<SimulatedScheduler>()}}"
            akka.remote.dot-netty.tcp.transport-class = "{{NameOf<SimulatedTransport>()}}"
            akka.remote.dot-netty.tcp.enable-ssl = off
            akka.persistence.snapshot-store.plugin = "akka.persistence.snapshot-store.simulated"
            akka.persistence.snapshot-store.simulated {
              class = "{{NameOf<SimulatedSnapshotStore>()}}"
              plugin-dispatcher = "akka.actor.default-dispatcher"
            }
            akka.coordinated-shutdown.run-by-clr-shutdown-hook = off
            akka.coordinated-shutdown.exit-clr = off
            {{string.Join(Environment.NewLine, lines)}}
            """).WithFallback(JournalAt("akka.persistence.journal.simulated"));
    }

    /// <summary>A class as a configuration names it.</summary>
    public static string NameOf<T>() => $"{typeof(T).FullName}, {typeof(T).Assembly.GetName().Name}";
}
