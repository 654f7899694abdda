namespace KvCommands.Snapshots.Stores;

/// <summary>Snapshots in a folder. Only their owner can read them.</summary>
internal sealed class FolderStore(string root) : ISnapshotStore
{
    /// <summary>Keeps a write that has failed from removing the folder in which another is about to begin.</summary>
    private readonly Lock _folders = new();

    public string Name { get; } = Path.TrimEndingDirectorySeparator(Path.GetFullPath(root));

    public bool MayApplyLate => false;

    public string PathOf(string id, string file) => Path.Combine(Name, id, file);

    public IReadOnlyList<string> Folders()
    {
        try
        {
            return [.. new DirectoryInfo(Name).EnumerateDirectories().Select(folder => folder.Name)];
        }
        catch (DirectoryNotFoundException e)
        {
            throw new DirectoryNotFoundException($"There is no folder {Name}.", e);
        }
    }

    public IReadOnlyList<StoredFile> Files(string id)
    {
        try
        {
            // A running save renames its files. Exists takes the one reading that the other properties return.
            return
            [
                .. from file in new DirectoryInfo(Path.Combine(Name, id)).EnumerateFiles()
                   where file.Exists
                   select new StoredFile(file.Name, file.Length, file.LastWriteTimeUtc),
            ];
        }
        catch (DirectoryNotFoundException)
        {
            return [];
        }
    }

    public FileContent? Read(string id, string file, long limit)
    {
        try
        {
            using var stream = BusyFiles.OpenRead(PathOf(id, file));
            var size = stream.Length;
            var bytes = new byte[size <= limit ? size : 0];
            stream.ReadExactly(bytes);
            return new(size, bytes);
        }
        catch (IOException e) when (e is FileNotFoundException or DirectoryNotFoundException)
        {
            return null;
        }
    }

    public void Write(string id, string file, ArraySegment<byte> content)
    {
        try
        {
            Publish(id, file, content);
            DiskSync.SyncFolder(Path.Combine(Name, id));
        }
        catch (IOException e) when (DiskSpace.WasLacking(e))
        {
            throw new StoreFailure(
                StoreTrouble.Full, $"{e.Message.TrimEnd('.')}. Make room in {Name}, or keep fewer snapshots.", e);
        }
    }

    public Removal Delete(string id, string file)
    {
        var folder = Path.Combine(Name, id);
        try
        {
            BusyFiles.Delete(PathOf(id, file));
            DiskSync.SyncFolder(folder);
            if (!Directory.EnumerateFileSystemEntries(folder).Any())
                Directory.Delete(folder);
        }
        catch (IOException) when (!Directory.Exists(folder))
        {
            // Another save has pruned the same snapshot.
        }

        return Removal.Deleted;
    }

    public void Dispose()
    {
    }

    /// <summary>What a failed attempt leaves would keep the room that the next one needs, or an empty folder.</summary>
    private void Publish(string id, string file, ReadOnlySpan<byte> content)
    {
        var partial = PathOf(id, file + SnapshotNames.PartialSuffix);
        try
        {
            WriteFile(partial, content);
            BusyFiles.Move(partial, PathOf(id, file));
        }
        catch (Exception e) when ((e is IOException failure && DiskSpace.WasLacking(failure))
            || (e is IOException or UnauthorizedAccessException && File.Exists(partial)))
        {
            lock (_folders)
                Delete(id, file + SnapshotNames.PartialSuffix);
            throw;
        }
    }

    private FileStream Create(string path)
    {
        lock (_folders)
        {
            DiskSync.CreateFolder(Path.GetDirectoryName(path)!, isPrivate: true);
            // An earlier attempt may have left it.
            BusyFiles.Delete(path);
            return OwnerOnly.CreateFile(path);
        }
    }

    private void WriteFile(string path, ReadOnlySpan<byte> content)
    {
        using var stream = Create(path);
        try
        {
            stream.Write(content);
        }
        catch (ArgumentOutOfRangeException e)
        {
            // This is how .NET reports EFBIG.
            throw new IOException($"{path} cannot grow to {content.Length:N0} bytes. Raise 'ulimit -f'.", e);
        }

        DiskSync.Sync(stream);
    }
}
