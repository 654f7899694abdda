using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots;

/// <summary>Finds out what a store holds under an id, from its listings and the manifest.</summary>
internal sealed class SnapshotInspector(ISnapshotStore store)
{
    public List<StoredFile> FilesOf(string id) => [.. store.Files(id).Where(file => SnapshotNames.IsFile(file.Name))];

    /// <summary>Tells an outage of the whole store from the trouble of one snapshot.</summary>
    /// <exception cref="IOException">The store cannot be listed either.</exception>
    public void RequireReachable(Exception failure)
    {
        if (failure is StoreFailure { Trouble: StoreTrouble.Outage })
            store.Folders();
    }

    /// <returns>Null if the store has nothing under this id, or it is skipped.</returns>
    public StoredSnapshot? Inspect(string id, bool skipFinished)
    {
        var found = InspectParts(id, skipFinished);
        if (found is null or { Manifest.Followed: false })
            return found;
        found = WithChanges(found);
        return found.Problem is null && !found.AllFiles.Any() ? null : found;
    }

    private StoredSnapshot? InspectParts(string id, bool skipFinished)
    {
        List<StoredFile> files = [];
        try
        {
            files = FilesOf(id);
            var isFinished = files.Exists(file => file.Name == SnapshotNames.Manifest);
            if (isFinished && skipFinished)
                return null;
            return isFinished && ReadManifest(id) is { } manifest
                ? new(id, files, manifest, FirstFault(id, files, manifest))
                : new(id, files);
        }
        catch (FormatException e)
        {
            return new(id, files, Problem: $"{store.PathOf(id, SnapshotNames.Manifest)} {e.Message}");
        }
        catch (UnauthorizedAccessException e)
        {
            return new(id, files, Problem: $"{e.Message} Only the user who saved a snapshot can read it.");
        }
        catch (IOException e)
        {
            RequireReachable(e);
            return new(id, files, Problem: e.Message);
        }
    }

    private StoredSnapshot WithChanges(StoredSnapshot found)
    {
        var folder = SnapshotNames.ChangesOf(found.Id);
        try
        {
            var chain = new ChangeChain(store.Files(folder));
            if (chain.AfterHole is null)
                return found with { Changes = chain };
            // Of the files that appear while a folder is listed, the listing may have a later one and lack an earlier.
            var last = chain.Files[^1].Name;
            var again = store.Files(folder).Where(file => string.CompareOrdinal(file.Name, last) <= 0);
            return found with { Changes = new(again) };
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Without its changes, it would pass for a snapshot that is old, or has no point.
            RequireReachable(e);
            return found with { Manifest = null, Problem = found.Problem ?? e.Message, HasUnknownPoints = true };
        }
    }

    private SnapshotManifest? ReadManifest(string id) =>
        store.Read(id, SnapshotNames.Manifest, SnapshotManifest.MaxSize) switch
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
            select $"{store.PathOf(id, part.Name)} {fault}";
        return faults.FirstOrDefault();
    }
}
