using KvNode.Access;
using KvNode.Admin.Pbm;
using KvNode.Admin.Pbm.Palettes;
using KvNode.Health;
using KvNode.Hints;
using KvNode.Lifecycle;
using KvNode.Repair;
using KvNode.Replica;
using KvNode.Replica.Journaling;
using KvNode.Requests;
using KvNode.Telemetry;
using Microsoft.Extensions.Logging;

namespace KvNode.Admin;

/// <summary>
/// Starts the operator's tools: the reports, and the <c>pbm</c> commands. Read <see cref="Reporter"/> next, then
/// <see cref="NodePalettes"/>.
/// </summary>
internal sealed class AdminStartup(NodeContext node, AdminSettings settings)
{
    /// <summary>Started first, so that it sees the node's earliest connections.</summary>
    private readonly IActorRef _connections = node.System.ActorOf(RemoteConnections.Props(), RemoteConnections.Name);

    /// <param name="hints">Null when the node keeps none.</param>
    /// <param name="zone">The configured one.</param>
    public IActorRef StartReporter(
        Replication replication, RepairReadings repairs, LocalReplica store, OwnHealth health, HintCounters? hints,
        string? zone)
    {
        var self = new NodeDescription(node, replication, repairs, store, health, hints, zone, settings.ResidentMemory);
        return node.System.ActorOf(Props.Create(() => new Reporter(node, settings, replication, self)), Reporter.Name);
    }

    /// <param name="cluster">The actor that manages cluster membership; null when that is turned off.</param>
    /// <param name="backUp">Copies the node's data to a folder; it may block.</param>
    public async Task StartCommandsAsync(
        PbmSettings pbm, Replication replication, RepairStartup repair, IActorRef gossiper, LocalReplica entries,
        IActorRef? cluster, Func<string, Answer> backUp)
    {
        var refusals = CommandAccess.CreateCounter(node.Meter);
        if (!pbm.Enabled)
            return;
        var store = new KvSources
        {
            Reporter = node.Remoting.Resolve(node.Remoting.Address, Reporter.Name),
            Flush = end => entries.Journal.Ask<FlushDone>(new FlushNow(), end),
            // No timeout: the backup ends when it is complete, or when the node stops.
            BackUp = folder =>
                node.System.ActorOf(BackupWorker.Props(backUp)).Ask<Answer>(folder, Timeout.InfiniteTimeSpan),
            Settings = settings,
            Time = node.Time,
        };
        var moves = new MoveSources(node, replication, repair, gossiper, settings);
        var sampling = new RingSampling(node.Remoting, settings, replication, TopCommand.Grace);
        var palettes = NodePalettes.Create(
            store, moves, entries, sampling, node.System, _connections,
            cluster is null ? null : new ClusterPalette(cluster, replication.Peers));
        var access = NodeAccess.Of(node.System) is { } secured
            ? new CommandAccess(secured, refusals, node.Loggers.CreateLogger<CommandServer>())
            : null;
        var server = await CommandServer.StartAsync(pbm, palettes, access, node.Loggers, node.Time);
        if (server is not null)
            node.Stop.Add(StopPhase.Drain, "pbm", CommandServer.StopTimeout, server.StopAsync);
    }
}
