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
        // With --join, a folder without snapshots is more likely a mistyped backup, which must not pass unnoticed.
        if (source.Snapshots is not { } place
            || (!place.IsCertain && snapshots.OnlyJoins && !LoadFolder.IsComplete(settings.DataFolder)))
            RestoreBackup(cancellationToken);
        else if (await snapshots.WhyNotNeededAsync(cancellationToken) is { } reason)
            SnapshotLog.Skipped(log, source.Place, reason);
        else if (place.IsCertain)
            await snapshots.LoadAsync(place, cancellationToken);
        else
            RestoreBackup(cancellationToken);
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
