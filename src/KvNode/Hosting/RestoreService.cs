using KvNode.Backup;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace KvNode.Hosting;

/// <summary>Fills the data folder from a backup before the node starts.</summary>
/// <param name="backup">The backup's folder.</param>
internal sealed class RestoreService(string backup, NodeSettings settings, TimeProvider time, ILogger log)
    : IHostedService
{
    /// <exception cref="OperationCanceledException">The application is stopping.</exception>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        var source = Path.GetFullPath(backup);
        var progress = new CopyProgress(log, time, () => cancellationToken.IsCancellationRequested);
        var manifest = new RestoreRun(source, settings.DataFolder, settings.Storage, settings.Clock, progress)
            .Restore(time.GetUtcNow());
        BackupLog.Restored(log, source, manifest.Node, manifest.Time, manifest.Entries);
        if (NodeAddress.Canonical(manifest.Node) != settings.Address && settings.RemotePort != 0)
            BackupLog.OtherNode(log, manifest.Node, settings.Address);
        var configured = settings.Replication.ConfiguredCopies;
        if (manifest.Copies is { } copies && copies != configured)
            BackupLog.OtherCopies(log, RingCopies.TextOf(copies), RingCopies.TextOf(configured));
        if (manifest.HasTransactions)
            BackupLog.HasTransactions(log);
        return Task.CompletedTask;
    }

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
}
