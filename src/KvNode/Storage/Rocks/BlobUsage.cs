namespace KvNode.Storage.Rocks;

/// <summary>What a state's files hold, in bytes, and the rules for collecting the garbage in its blob files.</summary>
/// <param name="Tables">The table files: all keys, and the small values.</param>
/// <param name="Blobs">The blob files, with their garbage.</param>
/// <param name="Garbage">Replaced blobs. RocksDB counts one only when a compaction has merged its key's rows.</param>
/// <param name="Files">The number of blob files.</param>
/// <param name="FileSize">The size of a full blob file.</param>
/// <param name="Free">What the disk has left.</param>
internal readonly record struct BlobUsage(long Tables, long Blobs, long Garbage, long Files, long FileSize, long Free)
{
    /// <summary>The garbage that a state may have, as a share of its live data. Less would move more blobs.</summary>
    private const double GarbageShare = 0.8;

    /// <summary>A small state may have this many files of garbage, and a step may move as many.</summary>
    private const int SlackFiles = 6;

    /// <summary><see cref="WantedSlack"/> takes at most this fraction of the free space.</summary>
    private const int SlacksInFree = 16;

    private const int SmallFilesAllowed = 64;

    /// <inheritdoc cref="RocksSettings.BlobSlack"/>
    public long WantedSlack { get; init; }

    /// <summary>An upper bound, which is exact just after all tables were merged.</summary>
    public long Live => Blobs - Garbage;

    /// <summary>Whether a state whose tables were just merged is well below the point of being due.</summary>
    public bool IsTidy => Garbage <= AllowedGarbage(Live) / 2 && Files <= AllowedFiles / 2;

    /// <summary>
    /// Each flush with a large value adds a file, however small. A collection rewrites the tables too, so it waits for
    /// as many files as blobs and tables would fill to a quarter. Its cost per file then does not grow with the data.
    /// </summary>
    private long AllowedFiles => SmallFilesAllowed + (4 * (Blobs + Tables) / FileSize);

    private long Slack => Math.Max(SlackFiles * FileSize, Math.Min(WantedSlack, Free / SlacksInFree));

    /// <summary>Any blob since the last collection may have replaced another, so all count as garbage.</summary>
    /// <param name="collected">The <see cref="Live"/> bytes after that collection, less those deleted.</param>
    public bool IsDue(long collected)
    {
        var live = Math.Min(collected, Live);
        return Blobs - live > AllowedGarbage(live) || Files > AllowedFiles;
    }

    /// <summary>
    /// How many of the oldest files one compaction empties. It rewrites all tables, so the step grows with those. The
    /// copies need space before the originals go, and old files may be four times the average.
    /// </summary>
    public long Step()
    {
        var wanted = Math.Min(Math.Max(SlackFiles * FileSize, 2 * Tables), Math.Max(Blobs / 4, Tables));
        return Math.Clamp((long)((double)Math.Min(wanted, Free / 8) / Blobs * Files), 1, Math.Max(1, Files));
    }

    private long AllowedGarbage(long live) => Math.Max(Slack, (long)(GarbageShare * (Tables + live)));
}
