using Akka.Kv.Client;
using KvNode.Commands.Bulk;
using KvNode.Commands.Bulk.Export;
using KvNode.Commands.Snapshots.Layout;
using KvNode.Commands.Snapshots.Places;

namespace KvNode.Commands.Snapshots;

/// <summary>Writes the parts, reads them back, and only then writes the manifest.</summary>
internal sealed class SnapshotSaver(
    KvClient client, RingChecks ring, ISnapshotPlace place, Progress progress, TimeProvider time)
{
    private readonly SnapshotCatalog _catalog = new(place);
    private Func<string?> _aftermath = () => null;

    public int PartLength { get; init; } = SnapshotPart.FullLength;

    /// <summary>What an early end leaves behind, for the user; null if nothing.</summary>
    public string? Aftermath => _aftermath();

    /// <param name="chance">Keeps apart the ids of saves that start at once.</param>
    public async Task<SnapshotReader> SaveAsync(string prefix, int chance)
    {
        // The client explains a wrong URL, certificate or API key better than the probe can.
        await ring.FirstKeyAsync(prefix);
        var identity = await ring.IdentityAsync();
        if (identity is null)
            progress.Note("The ring has no identity yet, so this snapshot will never be pruned, nor replace another.");

        var start = time.GetUtcNow();
        var id = SnapshotNames.Id(start, chance);
        using var target = new SnapshotTarget(place, id, prefix, PartLength);
        _aftermath = () => target.Aftermath;
        progress.Begin("Saving");
        await new Exporter(client, target, progress).RunAsync();
        return Finish(id, target.Describe(identity, start, time.GetUtcNow()));
    }

    public void Prune(SnapshotReader saved, SnapshotRetention retention)
    {
        if (retention.KeepsAll)
            return;
        _aftermath = () => $"The snapshot {saved.Id} is complete, but pruning is not. The next save tries again.";
        foreach (var snapshot in retention.Surplus(_catalog.List(), saved.Id, saved.Manifest))
        {
            _catalog.Delete(snapshot);
            progress.Note($"Pruned {snapshot.Id}.");
        }
    }

    private SnapshotReader Finish(string id, SnapshotManifest manifest)
    {
        if (manifest.Fault() is { } fault)
            throw new InvalidDataException($"The snapshot could not be restored: {fault}. Use 'akka-kv backup'.");
        new SnapshotReader(place, id, manifest).Verify(manifest.Prefix, progress);

        _aftermath = () => $"To see whether the snapshot is complete, run 'akka-kv snapshot verify' with --id {id}.";
        var json = manifest.ToJson();
        place.Write(id, SnapshotNames.Manifest, json);
        var saved = _catalog.Open(id, progress.Note);
        return saved.Manifest.ToJson().SequenceEqual(json) ? saved : throw new InvalidDataException(
            $"{place.PathOf(id, SnapshotNames.Manifest)} differs from what was written. Check the storage.");
    }
}
