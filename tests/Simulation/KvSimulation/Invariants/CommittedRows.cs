namespace KvSimulation.Invariants;

/// <summary>
/// The rows that one key has had on a replica, in the order of the journal's commits. The state may lag behind that
/// order, so an answer may name any row from the last one that the replica has given away to the newest.
/// </summary>
/// <param name="first">The row that the key began with; null = none.</param>
internal sealed class CommittedRows(Entry? first)
{
    private readonly List<Row> _rows = [Row.Of(first)];

    /// <summary>Null if the key has no row.</summary>
    public Entry? Newest { get; private set; } = first;

    /// <summary>The position of the oldest row that an answer may still name.</summary>
    public int Position { get; private set; }

    public Row Current => _rows[Position];

    /// <summary>The position of the last purge; 0 if there was none.</summary>
    public int LastPurge { get; private set; }

    /// <summary>The rows that are committed behind <see cref="Current"/>.</summary>
    public IEnumerable<Row> Later => _rows.Skip(Position + 1);

    public bool MayBeAbsent => Current.IsAbsent || LastPurge > Position;

    public void Add(Entry entry)
    {
        Newest = entry.IsPurge ? null : entry;
        if (entry.IsPurge)
            LastPurge = _rows.Count;
        _rows.Add(Row.Of(Newest));
    }

    /// <summary>Moves on to the first row that fits.</summary>
    /// <returns>False if neither the current row nor a later one does.</returns>
    public bool TryAdvance(Predicate<Row> fits)
    {
        var position = _rows.FindIndex(Position, fits);
        Position = Math.Max(Position, position);
        return position >= 0;
    }

    /// <summary>Whether any row so far fits, also one before the current.</summary>
    public bool HasHad(Predicate<Row> fits) => _rows.FindLastIndex(fits) >= 0;
}

/// <summary>An entry without its value, which a long run could not keep. The default stands for no row.</summary>
internal readonly record struct Row(Version Version, Version Tag, bool IsTombstone)
{
    public bool IsAbsent => this == default;

    public static Row Of(Entry? entry) => entry is null ? default : new(entry.Version, entry.Tag, entry.IsTombstone);

    public override string ToString() => IsAbsent
        ? "no row"
        : $"{(IsTombstone ? "tombstone" : "value")} {Version}{(Tag == Version ? "" : $" with tag {Tag}")}";
}
