using System.CommandLine;
using System.Text.Json;
using Akka.Actor;
using KvNode.Admin.Commands;
using KvNode.Admin.Commands.Palettes;
using KvNode.Backup;
using KvNode.Hosting;
using KvNode.Lifecycle;
using KvNode.Replica;
using KvNode.Requests;
using KvNode.Settings;
using KvNode.Storage;
using KvNode.Storage.Rocks;
using Microsoft.Extensions.Logging;

namespace KvNode.Admin;

/// <summary>Lets administrators give this node commands with <c>pbm</c>.</summary>
internal static class PbmHost
{
    /// <param name="cluster">The keeper of the node's cluster; null = it is to be in none.</param>
    /// <param name="resolve">An actor of this node, by its name under /user.</param>
    public static async Task StartAsync(
        ActorSystem system, NodeSettings settings, Replication replication, IActorRef? cluster,
        Func<string, IActorRef> resolve, NodeStatus status, IEntryTable table, ILoggerFactory loggers)
    {
        if (!settings.Pbm.Enabled)
            return;
        var journal = resolve(Journal.Name);
        var store = new KvPalette(new KvSources
        {
            Reporter = resolve(Reporter.Name),
            Flush = end => journal.Ask<FlushDone>(new FlushNow(), end),
            // As long as it takes: it ends by itself, and with the node.
            BackUp = folder => system
                .ActorOf(BackupWorker.Props(
                    target => BackUp(settings, target, replication.Time, status, table, loggers)))
                .Ask<Answer>(folder, Timeout.InfiniteTimeSpan),
            Settings = settings.Admin,
            Time = replication.Time,
        });
        List<Command> palettes =
            [store.Create(), new ActorPalette(system).Create(), RemotePalette.Create(resolve(RemoteConnections.Name))];
        if (cluster is not null)
            palettes.Add(new ClusterPalette(cluster, replication.Peers).Create());
        var server = await CommandServer.StartAsync(settings.Pbm, palettes, loggers, replication.Time);
        if (server is not null)
            NodeStop.Of(system).Add(StopPhase.Drain, "pbm", CommandServer.StopTimeout, server.StopAsync);
    }

    private static Answer BackUp(
        NodeSettings settings, string target, TimeProvider time, NodeStatus status, IEntryTable table,
        ILoggerFactory loggers)
    {
        var log = loggers.CreateLogger<BackupRun>();
        try
        {
            BackupProvider.Check(settings);
            BackupLog.Begun(log, settings.DataFolder, target);
            var progress = new CopyProgress(log, time, () => status.IsStopping);
            var run = new BackupRun(settings.DataFolder, target, settings.Storage, progress)
            {
                Running = table as RocksTable,
            };
            var manifest = run.Take(time.GetUtcNow());
            return new Answer(manifest.Describe(target), JsonSerializer.Serialize(manifest, JsonSerializerOptions.Web));
        }
        catch (Exception failure)
        {
            BackupLog.Failed(log, failure, failure.Message);
            throw new CommandFailedException(failure.Message);
        }
    }
}
