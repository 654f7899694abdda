using System.CommandLine;
using KvCommands.Data;
using KvCommands.Snapshots;
using KvCommands.Snapshots.Stores;
using KvNode.Backup;
using Microsoft.Extensions.Logging;

namespace KvNode.Commands;

/// <summary>Reads a founder's snapshot with the code of <c>akka-kv snapshot</c>.</summary>
/// <param name="id">Null for the newest.</param>
/// <param name="at">Null for the newest point, if the snapshot has points.</param>
/// <param name="parsed">Has the options for S3.</param>
internal sealed class SnapshotSource(string place, string? id, DateTimeOffset? at, ParseResult parsed)
    : ISnapshotSource
{
    public required bool IsCertain { get; init; }

    public required bool AllowsLowerTokens { get; init; }

    public ISnapshot Open(ILogger log)
    {
        var store = OpenStore(log);
        try
        {
            var saved = Find(store, log);
            var (manifest, name) = (saved.Manifest, saved.SnapshotId);
            SnapshotLog.Note(log, $"Loading the snapshot {name} from {place}: {SnapshotText.Summary(manifest)}");
            if (saved.PointNote is { } note)
                SnapshotLog.Note(log, note);
            if (!manifest.WholeTransactions)
                SnapshotLog.Warning(log, SnapshotText.EarlierRelease);
            if (SnapshotText.LeftOutWarning(name, manifest) is { } warning)
                SnapshotLog.Warning(log, warning);
            return new Snapshot(store, saved);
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
    private SavedState Find(ISnapshotStore store, ILogger log)
    {
        try
        {
            var found = SavedState.Find(store, id, at, note => SnapshotLog.Note(log, note));
            return found.Snapshot.Problem is { } problem
                ? throw SnapshotCatalog.Unusable(problem)
                : SavedState.Open(store, found);
        }
        catch (CommandFailure e)
        {
            throw new IOException(e.Message, e);
        }
    }

    private sealed class Snapshot(ISnapshotStore store, SavedState saved) : ISnapshot
    {
        public string Id => saved.Name;

        public long Entries { get; private set; } = saved.Manifest.Entries;

        public DateTimeOffset LastWrite => saved.LastWrite;

        public void Prepare(Action<long, long> report) =>
            Entries += saved.VerifyChanges(_ => true, step => report(step.Files, step.AllFiles));

        public IEnumerable<SnapshotEntry> Read() => saved.ReadAhead()
            .Select(item => new SnapshotEntry(item.Key, item.Value, item.ExpiresAt?.ToUnixTimeMilliseconds()));

        public void Dispose()
        {
            saved.Dispose();
            store.Dispose();
        }
    }
}
