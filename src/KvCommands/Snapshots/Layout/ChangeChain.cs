namespace KvCommands.Snapshots.Layout;

/// <summary>The files of changes that follow one snapshot, and how they continue each other, by their names.</summary>
internal sealed class ChangeChain
{
    private readonly Dictionary<(int Number, string Writer), ChangeFile> _linked = [];
    private readonly Dictionary<(int Number, string Writer), ChangeFile> _unlinked = [];

    /// <param name="listed">All that the folder of changes holds.</param>
    public ChangeChain(IEnumerable<StoredFile> listed)
    {
        Stored = [.. listed.Where(file => ChangeFile.IsName(file.Name))];
        var byNumber = Stored.OrderBy(file => file.Name, StringComparer.Ordinal);
        Files = [.. byNumber.Select(ChangeFile.Of).OfType<ChangeFile>()];
        foreach (var file in Files)
        {
            var isLinked = file.Number == 1 || _linked.ContainsKey(PlaceBefore(file));
            (isLinked ? _linked : _unlinked).TryAdd((file.Number, file.Writer), file);
        }

        Points = [.. Files.Where(file => file.Point is not null).OrderBy(file => file.Point)];
    }

    public static ChangeChain None { get; } = new([]);

    /// <summary>With the remains of files that were never finished.</summary>
    public IReadOnlyList<StoredFile> Stored { get; }

    /// <summary>The files of all branches, by number.</summary>
    public IReadOnlyList<ChangeFile> Files { get; }

    /// <summary>The files that end at a point, the oldest point first. Some may lie behind a missing file.</summary>
    public IReadOnlyList<ChangeFile> Points { get; }

    /// <summary>The newest point with no missing file before it.</summary>
    public ChangeFile? LastLinkedPoint => Points.LastOrDefault(IsLinked);

    /// <summary>The file that a follower continues: the last one behind the newest point. Null without files.</summary>
    public ChangeFile? Tip
    {
        get
        {
            var point = LastLinkedPoint;
            var branch = new Dictionary<(int, string), ChangeFile>();
            foreach (var file in Files.Where(IsLinked))
            {
                if (point is null || file == point || branch.ContainsKey(PlaceBefore(file)))
                    branch[(file.Number, file.Writer)] = file;
            }

            return branch.Values.MaxBy(file => file.Number);
        }
    }

    /// <summary>The first file whose predecessor is missing; null if there is none.</summary>
    public ChangeFile? AfterHole => Files.FirstOrDefault(file => !IsLinked(file));

    /// <summary>Whether all files that lead to this one are there, and it is too.</summary>
    public bool IsLinked(ChangeFile file) => _linked.ContainsKey((file.Number, file.Writer));

    /// <returns>The files up to this one, oldest first. They begin after the last missing file, if any.</returns>
    public List<ChangeFile> PathTo(ChangeFile last)
    {
        var known = IsLinked(last) ? _linked : _unlinked;
        var path = new List<ChangeFile>();
        for (var file = last; file is not null; file = known.GetValueOrDefault(PlaceBefore(file)))
            path.Add(file);
        path.Reverse();
        return path;
    }

    /// <summary>The newest point that needs neither this file nor the one before it, if that is missing.</summary>
    public ChangeFile? PointBefore(ChangeFile file) => IsLinked(file)
        ? PathTo(file).SkipLast(1).LastOrDefault(earlier => earlier.Point is not null)
        : Points.LastOrDefault(point => point.Number < file.Number && IsLinked(point));

    /// <summary>Each branch's last linked point that is no later than the time, the latest first.</summary>
    public IEnumerable<ChangeFile> BranchEnds(DateTimeOffset time)
    {
        var passed = new HashSet<ChangeFile>(ReferenceEqualityComparer.Instance);
        foreach (var end in Points.Reverse().Where(file => file.Point <= time && IsLinked(file)))
        {
            if (!passed.Contains(end))
                yield return end;
            var file = end;
            while (file is not null && passed.Add(file))
                file = _linked.GetValueOrDefault(PlaceBefore(file));
        }
    }

    private static (int, string) PlaceBefore(ChangeFile file) => (file.Number - 1, file.Previous);
}
