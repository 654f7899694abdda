using System.Diagnostics.Metrics;
using Akka.Actor;
using KvMessages.Admin;
using KvNode.Lifecycle;
using KvNode.Replica;
using KvNode.Requests;

namespace KvNode.Telemetry;

/// <summary>
/// What a node measures. Its parts record times with the instruments here; what they count anyway is read when somebody
/// asks for it.
/// </summary>
internal sealed class NodeMeter : IExtension, IDisposable
{
    /// <summary>Of the meter, and of the source of traces.</summary>
    public const string Name = "Akka.Kv";

    private NodeMeter(ActorSystem system)
    {
        Meter = new Meter(Name, Build.Version);
        ReplicaAnswers = Durations.Histogram(
            Meter, "kv.replica.request.duration", "Time from a question to a replica to its answer, by its node.");
        Flushes = Durations.Histogram(
            Meter, "kv.flush.duration", "Time in which what was in memory came to the disk.");
        Commits = Durations.Histogram(
            Meter, "kv.journal.sync.duration", "Time of a commit of the journal, its sync to the disk included.");
        Committed = Meter.CreateCounter<long>(
            "kv.journal.events", "{entry}", "Entries that the journal has committed.");
        ProcessMetrics.AddTo(Meter);
        system.RegisterOnTermination(Dispose);
    }

    public Meter Meter { get; }

    public Histogram<double> ReplicaAnswers { get; }

    public Histogram<double> Flushes { get; }

    public Histogram<double> Commits { get; }

    public Counter<long> Committed { get; }

    /// <summary>The one of this node: made when it is first asked for.</summary>
    public static NodeMeter Of(ActorSystem system) => system.WithExtension<NodeMeter, Provider>();

    /// <summary>The parts have been started.</summary>
    public void Observe(Replication shared, LocalReplica store, long memoryLimit)
    {
        PeerMetrics.AddTo(Meter, shared.Peers);
        RingMetrics.AddTo(Meter, shared);
        StorageMetrics.AddTo(Meter, store, memoryLimit);
        RepairMetrics.AddTo(Meter, shared.Extra, store.Late);
        if (shared.Hints is { } hints)
            HintMetrics.AddTo(Meter, hints.Counters, shared.Time);
    }

    public void Dispose() => Meter.Dispose();

    private sealed class Provider : ExtensionIdProvider<NodeMeter>
    {
        public override NodeMeter CreateExtension(ExtendedActorSystem system) => new(system);
    }
}
