namespace KvCommands.Tests.Snapshots;

/// <summary>A folder of limited size whose files bear the test's time. A test can act before each call.</summary>
internal sealed class WatchedStore(FolderStore folder, TimeProvider time) : ISnapshotStore
{
    private readonly Lock _reads = new();

    public long Capacity { get; init; } = long.MaxValue;

    /// <summary>Gets the call, as in "write ID/FILE".</summary>
    public Action<string> Before { get; init; } = _ => { };

    /// <summary>Gets the folder and the name of each file that was written.</summary>
    public Action<string, string> After { get; init; } = (_, _) => { };

    /// <summary>A listing of this folder fails.</summary>
    public string? Unlistable { get; init; }

    public string Name => folder.Name;

    public long Used => Directory.Exists(Name) ? Folders().SelectMany(Files).Sum(file => file.Size) : 0;

    public bool MayApplyLate => folder.MayApplyLate;

    public string PathOf(string id, string file) => folder.PathOf(id, file);

    public IReadOnlyList<string> Folders() => folder.Folders();

    public IReadOnlyList<StoredFile> Files(string id) =>
        id == Unlistable ? throw new IOException("Refused.") : folder.Files(id);

    public FileContent? Read(string id, string file, long limit)
    {
        lock (_reads)
            Before($"read {id}/{file}");
        return folder.Read(id, file, limit);
    }

    public void Write(string id, string file, ArraySegment<byte> content)
    {
        Before($"write {id}/{file}");
        if (Used + content.Count > Capacity)
            throw new StoreFailure(StoreTrouble.Full, "No room.", new IOException());
        folder.Write(id, file, content);
        File.SetLastWriteTimeUtc(PathOf(id, file), time.GetUtcNow().UtcDateTime);
        After(id, file);
    }

    public Removal Delete(string id, string file)
    {
        Before($"delete {id}/{file}");
        return folder.Delete(id, file);
    }

    public void Dispose() => folder.Dispose();
}
