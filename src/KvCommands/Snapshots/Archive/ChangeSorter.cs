namespace KvCommands.Snapshots.Archive;

/// <summary>Puts the last change of each key in key order. What exceeds its memory goes to temporary files.</summary>
/// <param name="runSize">The bytes of changes that it keeps in memory.</param>
/// <param name="runsAtOnce">So many runs of one level are merged into one of the next.</param>
internal sealed class ChangeSorter(int runSize = 32 << 20, int runsAtOnce = 64) : IDisposable
{
    /// <summary>The bytes of a change's objects, and of its place in the dictionary.</summary>
    private const int Overhead = 200;

    private readonly Dictionary<string, Change> _latest = new(StringComparer.Ordinal);

    /// <summary>The oldest first.</summary>
    private readonly List<SortedRun> _runs = [];

    private long _size;

    /// <summary>Merges sequences in key order. Of the changes of one key, that of the last sequence wins.</summary>
    public static IEnumerable<Change> Merge(IEnumerable<IEnumerable<Change>> oldestFirst)
    {
        var sources = oldestFirst.Select(source => source.GetEnumerator()).ToList();
        var heads = new PriorityQueue<int, int>(Comparer<int>.Create((one, other) =>
            SnapshotPart.Compare(sources[one].Current.Key, sources[other].Current.Key) is not 0 and var order
                ? order
                : other - one));
        try
        {
            foreach (var index in Enumerable.Range(0, sources.Count).Where(index => sources[index].MoveNext()))
                heads.Enqueue(index, index);
            for (string? last = null; heads.TryDequeue(out var index, out _);)
            {
                if (sources[index].Current.Key != last)
                    yield return sources[index].Current;
                last = sources[index].Current.Key;
                if (sources[index].MoveNext())
                    heads.Enqueue(index, index);
            }
        }
        finally
        {
            sources.ForEach(source => source.Dispose());
        }
    }

    /// <exception cref="IOException">The temporary folder is missing, read-only or full.</exception>
    public void Add(Change change)
    {
        _size += SizeOf(change) - (_latest.TryGetValue(change.Key, out var former) ? SizeOf(former) : 0);
        _latest[change.Key] = change;
        if (_size >= runSize)
            Spill();
    }

    /// <summary>One reading at a time.</summary>
    public IEnumerable<Change> Read() => Merge([.. _runs.Select(run => run.Read()), Sorted()]);

    public void Dispose() => _runs.ForEach(run => run.Dispose());

    private static long SizeOf(Change change) => Overhead + (2L * change.Key.Length) + (change.Value?.Length ?? 0);

    private IEnumerable<Change> Sorted() => _latest.Values.OrderBy(change => change.Key, SnapshotPart.KeyOrder);

    private void Spill()
    {
        _runs.Add(SortedRun.Of(Sorted(), level: 0));
        _latest.Clear();
        _size = 0;
        while (_runs.Count >= runsAtOnce && _runs[^runsAtOnce].Level == _runs[^1].Level)
        {
            var alike = _runs[^runsAtOnce..];
            var merged = SortedRun.Of(Merge(alike.Select(run => run.Read())), alike[0].Level + 1);
            alike.ForEach(run => run.Dispose());
            _runs.RemoveRange(_runs.Count - runsAtOnce, runsAtOnce);
            _runs.Add(merged);
        }
    }
}
