using System.CommandLine;
using KvCommands.Data;
using KvCommands.Snapshots;
using KvCommands.Snapshots.Stores;
using KvNode.Backup;
using Microsoft.Extensions.Logging;

namespace KvNode.Commands;

/// <summary>Reads a founder's snapshot with the code of <c>akka-kv snapshot</c>.</summary>
/// <param name="id">Null for the newest.</param>
/// <param name="parsed">Has the options for S3.</param>
internal sealed class SnapshotSource(string place, string? id, ParseResult parsed) : ISnapshotSource
{
    public required bool IsCertain { get; init; }

    public required bool AllowsLowerTokens { get; init; }

    public ISnapshot Open(ILogger log)
    {
        var store = OpenStore(log);
        try
        {
            var reader = Find(store, log);
            var manifest = reader.Manifest;
            SnapshotLog.Note(log, $"Loading the snapshot {reader.Id} from {place}: {SnapshotText.Summary(manifest)}");
            if (!manifest.WholeTransactions)
                SnapshotLog.Warning(log, SnapshotText.EarlierRelease);
            if (SnapshotText.LeftOutWarning(reader.Id, manifest) is { } warning)
                SnapshotLog.Warning(log, warning);
            return new Snapshot(store, reader);
        }
        catch
        {
            store.Dispose();
            throw;
        }
    }

    private ISnapshotStore OpenStore(ILogger log)
    {
        try
        {
            return StoreOptions.Open(place, parsed, note => SnapshotLog.Warning(log, note));
        }
        catch (CommandFailure e)
        {
            throw new SettingsException($"--restore: {e.Message}");
        }
    }

    /// <summary>No failure here is one of the configuration: at its next start, the node may find its ring.</summary>
    private SnapshotReader Find(ISnapshotStore store, ILogger log)
    {
        try
        {
            return new SnapshotCatalog(store).OpenWhole(id, note => SnapshotLog.Note(log, note));
        }
        catch (CommandFailure e)
        {
            throw new IOException(e.Message, e);
        }
    }

    private sealed class Snapshot(ISnapshotStore store, SnapshotReader reader) : ISnapshot
    {
        public string Id => reader.Id;

        public long Entries => reader.Manifest.Entries;

        public DateTimeOffset LastWrite => reader.Manifest.LastWrite();

        public IEnumerable<SnapshotEntry> Read() => reader.ReadAhead()
            .Select(item => new SnapshotEntry(item.Key, item.Value, item.ExpiresAt?.ToUnixTimeMilliseconds()));

        public void Dispose() => store.Dispose();
    }
}
