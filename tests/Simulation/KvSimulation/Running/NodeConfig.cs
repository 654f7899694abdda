using Akka.Configuration;
using KvNode.Lifecycle;
using KvNode.Settings;
using KvSimulation.Faults;
using KvSimulation.Invariants;
using KvSimulation.Plans;
using KvSimulation.Storage;

namespace KvSimulation.Running;

/// <summary>
/// A node's configuration in the simulation: its own defaults but for what makes it run in there, and for limits that
/// are reached within seconds.
/// </summary>
/// <param name="Ring">The first members, as <c>host:port</c>.</param>
/// <param name="Assignments">Keys that are set on top, as HOCON.</param>
internal sealed record NodeConfig(IReadOnlyList<string> Ring, IReadOnlyList<string> Assignments)
{
    private static readonly string[] Dispatchers =
        [
            "akka.actor.storage-dispatcher", "akka.actor.lookup-dispatcher", "akka.actor.link-dispatcher",
            "akka.actor.range-dispatcher", "akka.actor.background-dispatcher", "akka.actor.replica-dispatcher",
        ];

    /// <summary>The members whose ring the node joins.</summary>
    public IReadOnlyList<string> Join { get; init; } = [];

    /// <summary>Replaces <c>kv.replication.default-from</c> of the assignments.</summary>
    public int? DefaultFrom { get; init; }

    /// <summary>Each start takes it from <see cref="Machine.Zone"/>.</summary>
    public string? Zone { get; init; }

    /// <summary>Gives each process what makes it refuse at random, if anything does.</summary>
    public Func<SimulatedNode, IShortages?>? ShortagesOf { get; init; }

    /// <summary>Without a stored ring, the node begins one of its own.</summary>
    public bool IsAlone => Ring.Count + Join.Count == 0;

    /// <summary>Whether the nodes' tables are of the kind that needs a buffer.</summary>
    public bool IsBuffered => Assigned(ConfigurationFactory.Empty).GetBoolean(SimulatedStorage.BufferedKey, false);

    /// <summary>For the current process of the machine.</summary>
    /// <exception cref="SettingsException">A key is unknown, or a value is no good.</exception>
    /// <exception cref="ConfigurationException">An assignment is no HOCON.</exception>
    public NodeSettings Of(SimulatedNode hardware)
    {
        var address = hardware.Name.Split(':');
        var own = ConfigurationFactory.ParseString(
            $$"""
            # The operating system's own write-back; anything sooner is the node's work.
            akka.simulation.sync-interval = 30s
            akka.actor.replica-dispatcher.mailbox-type = "{{SimulatedConfiguration.NameOf<PartitionMailbox>()}}"
            akka.actor.lookup-dispatcher.mailbox-type = "{{SimulatedConfiguration.NameOf<BlockableMailbox>()}}"
            akka.actor.range-dispatcher.mailbox-type = "{{SimulatedConfiguration.NameOf<PageMailbox>()}}"
            akka.actor.deployment./journal.mailbox = akka.actor.lookup-dispatcher
            akka.actor.storage-dispatcher.mailbox-type = "{{SimulatedConfiguration.NameOf<FinderMailbox>()}}"
            kv {
              node { host = "{{address[0]}}", remote-port = {{address[1]}}, data = "{{hardware.Name}}" }
              node.loops = off
              ring.nodes = "{{string.Join(",", Ring)}}"
              ring.join = "{{string.Join(",", Join)}}"
              ring.allow-split-transactions = on
              # The assemblies of sharding are not woven: they would read the real clock.
              cluster.sharding = off
              http.enabled = off
              pbm.enabled = off
              range.idle-timeout = 5s
              storage {
                provider = "{{typeof(SimulatedStorage).FullName}}, {{typeof(SimulatedStorage).Assembly.GetName().Name}}"
                flush-after-events = 40
                flush-interval = 5s
                sweep-interval = 5s
              }
            }
            """);
        // Not the layers of a real process: what is in the environment must not change a run.
        var config = Assigned(own.WithFallback(ConfigLayers.Reference));
        var fsync = config.GetString("kv.storage.durability") == "fsync" ? "on" : "off";
        var settings = NodeSettings.Read(SimulatedConfiguration.JournalAt("akka.persistence.journal.sql")
            .WithFallback(hardware.Configuration(Dispatchers))
            .WithFallback(ConfigurationFactory.ParseString($"akka.simulation.fsync = {fsync}"))
            .WithFallback(config));
        var narrowFrom = config.GetInt(DrawnSettings.NarrowFromKey, settings.Repair.NarrowFrom);
        return ShrunkLimits.Apply(settings, config) with
        {
            Admin = settings.Admin with { ResidentMemory = () => 0 },
            Repair = settings.Repair with { NarrowFrom = narrowFrom },
            Shortages = ShortagesOf?.Invoke(hardware),
        };
    }

    private Config Assigned(Config below) => Assignments
        .Concat(DefaultFrom is { } copies ? [$"kv.replication.default-from = {RingCopies.TextOf(copies)}"] : [])
        .Concat(Zone is null ? [] : [$"kv.node.zone = {Zone}"])
        .Select(ConfigurationFactory.ParseString)
        .Aggregate(below, (lower, upper) => upper.WithFallback(lower));
}
