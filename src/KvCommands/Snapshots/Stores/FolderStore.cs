namespace KvCommands.Snapshots.Stores;

/// <summary>Snapshots in a folder. Only their owner can read them.</summary>
internal sealed class FolderStore(string root) : ISnapshotStore
{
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
        var folder = Path.Combine(Name, id);
        var path = PathOf(id, file);
        var partial = path + SnapshotNames.PartialSuffix;
        try
        {
            DiskSync.CreateFolder(folder, isPrivate: true);
            // An earlier attempt may have left it.
            BusyFiles.Delete(partial);
            Publish(partial, path, content);
            DiskSync.SyncFolder(folder);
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

    /// <summary>What a failed attempt has written would keep the room that the next one needs.</summary>
    private static void Publish(string partial, string path, ReadOnlySpan<byte> content)
    {
        try
        {
            WriteFile(partial, content);
            BusyFiles.Move(partial, path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException && File.Exists(partial))
        {
            BusyFiles.Delete(partial);
            throw;
        }
    }

    private static void WriteFile(string path, ReadOnlySpan<byte> content)
    {
        using var stream = OwnerOnly.CreateFile(path);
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
