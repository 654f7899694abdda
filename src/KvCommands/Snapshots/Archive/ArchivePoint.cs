namespace KvCommands.Snapshots.Archive;

/// <summary>A point whose files are all there.</summary>
internal sealed class ArchivePoint
{
    private readonly ChainReader _reader;
    private readonly List<ChangeFile> _path;
    private readonly ChangeTrailer _trailer;

    /// <exception cref="InvalidDataException">A file before it is missing, or its own is damaged.</exception>
    public ArchivePoint(ChainReader reader, ChangeFile file)
    {
        _reader = reader;
        _path = reader.PathTo(file);
        _trailer = reader.TrailerOf(file);
    }

    public ChangeFile File => _path[^1];

    public DateTimeOffset Time => File.Point!.Value;

    /// <inheritdoc cref="ChangeTrailer.CompleteUntil"/>
    public DateTimeOffset CompleteUntil => _trailer.CompleteUntil!.Value;

    /// <summary>Its own time counts too: a lease that came and went between two events left no version.</summary>
    public DateTimeOffset LastWrite => new[] { Time, SnapshotManifest.TimeOf(_trailer.HighestVersion) }.Max();

    /// <summary>Checks all its files, and adds the changes of the wanted keys in order, its corrections last.</summary>
    /// <exception cref="InvalidDataException">A file is damaged.</exception>
    public void AddTo(ChangeSorter sorter, Func<string, bool> isWanted, Action<ChainProgress> report)
    {
        var lines = 0L;
        foreach (var (file, trailer, changes) in _reader.Read(_path, isWanted))
        {
            changes.FindAll(change => change.Point is null || change.Point == _trailer.Corrections).ForEach(sorter.Add);
            report(new(lines += trailer.Lines, file.Number, _path.Count));
        }
    }
}

/// <summary>How many lines and files of a point are read.</summary>
internal readonly record struct ChainProgress(long Lines, int Files, int AllFiles);
