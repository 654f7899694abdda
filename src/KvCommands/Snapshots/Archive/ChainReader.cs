using KvCommands.Snapshots.Stores;

namespace KvCommands.Snapshots.Archive;

/// <summary>
/// Reads the files of a snapshot's chain. No line is read before the checksum of its file. For a missing, damaged or
/// unreadable file it throws an <see cref="InvalidDataException"/> that names the last point before that file.
/// </summary>
internal sealed class ChainReader(ISnapshotStore store, StoredSnapshot snapshot)
{
    /// <summary>Most files are tiny, and a day has 17,000, so S3's round trips must overlap.</summary>
    private const int FilesAtOnce = 32;

    private readonly string _folder = SnapshotNames.ChangesOf(snapshot.Id);
    private readonly ChangeChain _chain = snapshot.Changes;

    /// <returns>All files that lead to this one, oldest first, and the file itself.</returns>
    public List<ChangeFile> PathTo(ChangeFile last)
    {
        var path = _chain.PathTo(last);
        return _chain.IsLinked(last) ? path : throw Hole(path[0]);
    }

    /// <summary>Says which file is missing; null if none is.</summary>
    public string? HoleText => _chain.AfterHole is { } after ? Hole(after).Message : null;

    /// <summary>For a reader that goes on without the files behind a missing one; null if none is missing.</summary>
    public string? HoleWarning => HoleText is { } hole ? $"Some changes are left out: {hole}" : null;

    public ChangeTrailer TrailerOf(ChangeFile file) => Read([file], _ => false).Single().Trailer;

    /// <summary>Like <see cref="TrailerOf"/>, but reads the earlier files too if their size has changed.</summary>
    public ChangeTrailer CheckSizesUntil(ChangeFile file)
    {
        var (trailer, path) = (TrailerOf(file), PathTo(file));
        return trailer.SizeBefore is { } written && written != path.SkipLast(1).Sum(earlier => earlier.Size)
            ? Read(path, _ => false).Last().Trailer
            : trailer;
    }

    /// <summary>Fetches a few files at once, and unpacks one at a time.</summary>
    public IEnumerable<(ChangeFile File, ChangeTrailer Trailer, List<Change> Changes)> Read(
        IEnumerable<ChangeFile> files, Func<string, bool> isWanted)
    {
        using var buffer = new MemoryStream();
        var fetched = new Queue<(ChangeFile File, FileContent? Content)>();
        using var workers = new PartWorkers<(ChangeFile, FileContent?)>(FilesAtOnce, fetched.Enqueue);
        foreach (var group in Groups(files))
        {
            group.ForEach(file => workers.Start(() => (file, Fetch(file))));
            workers.Finish();
            while (fetched.TryDequeue(out var next))
                yield return Unpack(next.File, next.Content, buffer, isWanted);
        }
    }

    /// <summary>Checks every line of every branch.</summary>
    public void Verify(Progress progress)
    {
        progress.Begin("Verifying changes");
        var linked = _chain.Files.Where(_chain.IsLinked).ToList();
        var (files, lines) = (0, 0L);
        foreach (var (_, trailer, _) in Read(linked, _ => true))
            progress.Show(lines += trailer.Lines, (double)++files / linked.Count);
        if (_chain.AfterHole is { } after)
            throw Hole(after);
    }

    /// <summary>Checks the path to the last file, but stops at a point that is complete until the time.</summary>
    public void VerifyUntil(ChangeFile last, DateTimeOffset time, Progress progress)
    {
        progress.Begin("Verifying changes");
        var lines = 0L;
        foreach (var (file, trailer, _) in Read(PathTo(last), _ => false))
        {
            progress.Show(lines += trailer.Lines, (double)file.Number / last.Number);
            if (trailer.CompleteUntil >= time)
                return;
        }
    }

    /// <summary>Adds what a listing tells of the chain. As a rule it reads only the last point's file.</summary>
    public StoredSnapshot Describe()
    {
        var described = snapshot with { ChainProblem = HoleText };
        try
        {
            return _chain.LastLinkedPoint is { } last
                ? described with { Times = CheckSizesUntil(last).TimesOf(last) }
                : described;
        }
        catch (InvalidDataException e)
        {
            return described with { ChainProblem = e.Message };
        }
    }

    private static IEnumerable<List<ChangeFile>> Groups(IEnumerable<ChangeFile> files)
    {
        var (group, size) = (new List<ChangeFile>(), 0L);
        foreach (var file in files)
        {
            group.Add(file);
            size += file.Size;
            if (group.Count < FilesAtOnce && size < SnapshotPart.FullLength)
                continue;
            yield return group;
            (group, size) = ([], 0);
        }

        yield return group;
    }

    private FileContent? Fetch(ChangeFile file)
    {
        try
        {
            return store.Read(_folder, file.Name, ChangeLines.MaxLength);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            new SnapshotInspector(store).RequireReachable(e);
            throw new InvalidDataException($"{e.Message} {WayBack(file)}", e);
        }
    }

    private (ChangeFile, ChangeTrailer, List<Change>) Unpack(
        ChangeFile file, FileContent? content, MemoryStream buffer, Func<string, bool> isWanted)
    {
        try
        {
            var packed = content?.Bytes ?? throw new FormatException("is missing.");
            var lines = ChangeLines.Unpack(snapshot.Id, file, packed, buffer);
            return (file, lines.Trailer, lines.Changes(isWanted));
        }
        catch (FormatException e)
        {
            throw new InvalidDataException($"{store.PathOf(_folder, file.Name)} {e.Message} {WayBack(file)}", e);
        }
    }

    private InvalidDataException Hole(ChangeFile after) =>
        new($"{store.PathOf(_folder, $"{after.Number - 1:D8}-*")} is missing or empty. {WayBack(after)}");

    private string WayBack(ChangeFile file) => _chain.PointBefore(file)?.Point is { } time
        ? $"The last intact point before it is {Cells.Time(time)}, which a restore with --at can still use."
        : $"The snapshot {snapshot.Id} has no point before it. 'akka-kv snapshot list' shows the points of the others. "
            + $"To use the snapshot without its changes, move {_folder} aside.";
}
