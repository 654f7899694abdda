using KvNode.Backup;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace KvNode.Hosting;

/// <summary>Fills the data folder from a backup or a snapshot before the node starts.</summary>
internal sealed class RestoreService(
    RestoreSource source, NodeSettings settings, SnapshotStart snapshots, TimeProvider time, ILogger log)
    : IHostedService
{
    /// <exception cref="OperationCanceledException">The application is stopping.</exception>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        switch (source.Snapshots)
        {
            case { IsCertain: true } place:
                if (await snapshots.WhyNotNeededAsync(cancellationToken) is { } reason)
                    SnapshotLog.Skipped(log, source.Place, reason);
                else
                    await snapshots.LoadAsync(place, cancellationToken);
                break;
            // The snapshots that founded the ring may be long gone.
            case not null when LoadFolder.IsComplete(settings.DataFolder):
                SnapshotLog.Warning(
                    log,
                    $"--restore finds neither a backup nor snapshots in {source.Place}. The node starts with the data "
                    + "that it has");
                break;
            // The place may also be a mistyped or unmounted backup, which must not pass unnoticed.
            default:
                RestoreBackup(cancellationToken);
                break;
        }
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private void RestoreBackup(CancellationToken stop)
    {
        var backup = Path.GetFullPath(source.Place);
        var progress = new CopyProgress(log, time, () => stop.IsCancellationRequested);
        var manifest = new RestoreRun(backup, settings.DataFolder, settings.Storage, settings.Clock, progress)
            .Restore(time.GetUtcNow());
        BackupLog.Restored(log, backup, manifest.Node, manifest.Time, manifest.Entries);
        if (NodeAddress.Canonical(manifest.Node) != settings.Address && settings.RemotePort != 0)
            BackupLog.OtherNode(log, manifest.Node, settings.Address);
        var configured = settings.Replication.ConfiguredCopies;
        if (manifest.Copies is { } copies && copies != configured)
            BackupLog.OtherCopies(log, RingCopies.TextOf(copies), RingCopies.TextOf(configured));
        if (manifest.HasTransactions)
            BackupLog.HasTransactions(log);
    }
}

/// <summary>What <c>--restore</c> names.</summary>
/// <param name="Snapshots">Null if the place is a node backup.</param>
internal sealed record RestoreSource(string Place, ISnapshotSource? Snapshots);
