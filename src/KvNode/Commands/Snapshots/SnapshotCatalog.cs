using KvNode.Commands.Data;
using KvNode.Commands.Snapshots.Layout;
using KvNode.Commands.Snapshots.Places;

namespace KvNode.Commands.Snapshots;

/// <summary>Finds, opens and deletes the snapshots of a place.</summary>
internal sealed class SnapshotCatalog(ISnapshotPlace place)
{
    /// <returns>The oldest first.</returns>
    public IReadOnlyList<StoredSnapshot> List() =>
    [
        .. place.Folders().Where(SnapshotNames.IsId).Order(StringComparer.Ordinal)
            .Select(Find).OfType<StoredSnapshot>(),
    ];

    /// <param name="id">Null for the newest.</param>
    /// <exception cref="CommandFailure">There is no such snapshot, or it has no usable manifest.</exception>
    public SnapshotReader Open(string? id, Action<string> note) => (id is null ? Newest(note) : Find(id)) switch
    {
        { Manifest: { } manifest } found => new(place, found.Id, manifest),
        { Problem: { } problem } => throw Unusable(problem),
        { } found => throw Unusable(
            $"{place.PathOf(found.Id, SnapshotNames.Manifest)} is missing, so the snapshot is unfinished."),
        null => throw Unusable($"{place.Name} holds no snapshot {id}."),
    };

    /// <summary>The manifest goes first, so that what an interruption leaves does not pass for complete.</summary>
    public void Delete(StoredSnapshot snapshot)
    {
        foreach (var file in snapshot.Files.OrderBy(file => file.Name != SnapshotNames.Manifest))
            place.Delete(snapshot.Id, file.Name);
    }

    private static CommandFailure Unusable(string why) =>
        new(ExitCode.Failure, $"{why} To choose another with --id, see 'akka-kv snapshot list'.");

    private StoredSnapshot Newest(Action<string> note)
    {
        var all = List();
        var newest = SnapshotChoice.Newest(all, place.Name);
        foreach (var later in all.SkipWhile(snapshot => snapshot.Id != newest.Id).Skip(1))
            note($"Skipping the later snapshot {later.Id}, which is unfinished.");
        return newest;
    }

    private StoredSnapshot? Find(string id)
    {
        List<StoredFile> files = [];
        try
        {
            files.AddRange(place.Files(id).Where(file => SnapshotNames.IsFile(file.Name)));
            if (files.Count == 0)
                return null;
            return files.Exists(file => file.Name == SnapshotNames.Manifest) && ReadManifest(id) is { } manifest
                ? new(id, files, manifest, FirstFault(id, files, manifest))
                : new(id, files);
        }
        catch (FormatException e)
        {
            return new(id, files, Problem: $"{place.PathOf(id, SnapshotNames.Manifest)} {e.Message}");
        }
        catch (UnauthorizedAccessException e)
        {
            return new(id, files, Problem: $"{e.Message} Only the user who saved a snapshot can read it.");
        }
    }

    private SnapshotManifest? ReadManifest(string id) =>
        place.Read(id, SnapshotNames.Manifest, SnapshotManifest.MaxSize) switch
        {
            null => null,
            { Size: > SnapshotManifest.MaxSize and var size } =>
                throw new FormatException($"has {size:N0} bytes; the limit is {SnapshotManifest.MaxSize:N0}."),
            var content => SnapshotManifest.Parse(content.Bytes),
        };

    private string? FirstFault(string id, List<StoredFile> files, SnapshotManifest manifest)
    {
        var byName = files.ToLookup(file => file.Name);
        var faults =
            from part in manifest.Parts
            let fault = part.FaultOfSize(byName[part.Name].FirstOrDefault()?.Size)
            where fault is not null
            select $"{place.PathOf(id, part.Name)} {fault}";
        return faults.FirstOrDefault();
    }
}
