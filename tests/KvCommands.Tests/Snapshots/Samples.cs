namespace KvCommands.Tests.Snapshots;

internal static class Samples
{
    public static readonly DateTimeOffset Now = new(2030, 1, 31, 0, 0, 0, TimeSpan.Zero);

    public static SnapshotManifest Manifest { get; } = new()
    {
        Ring = "ring",
        Prefix = "k",
        StartedAt = Now,
        EndedAt = Now,
        HighestVersion = "1a1fc30134807e32",
        LongestLine = 40,
        Entries = 5,
        Parts = [new("00001.jsonl.gz", "k1", "k2", 2, 100, "aa"), new("00002.jsonl.gz", "k3", "k5", 3, 200, "bb")],
    };

    /// <param name="text">Each snapshot's age in days, and what is special about it: "1 2:damaged".</param>
    public static List<StoredSnapshot> Snapshots(string text) =>
    [
        .. from word in text.Split(' ', StringSplitOptions.RemoveEmptyEntries)
           let fields = word.Split(':')
           select Snapshot(Now.AddDays(-int.Parse(fields[0])), fields.ElementAtOrDefault(1)),
    ];

    private static StoredSnapshot Snapshot(DateTimeOffset start, string? kind)
    {
        var manifest = Manifest with { StartedAt = start };
        var bare = new StoredSnapshot(SnapshotNames.Id(start, 0), [new("00001.jsonl.gz", 100, start)]);
        return kind switch
        {
            null => bare with { Manifest = manifest },
            "unfinished" => bare,
            "running" => bare with { Files = [.. bare.Files, new("00002.jsonl.gz", 200, Now)] },
            "marked" => bare with { Files = [new(SnapshotNames.Abandoned, 0, Now)] },
            "doomed" => bare with { Manifest = manifest, Files = [new(SnapshotNames.Abandoned, 0, Now)] },
            "empty" => bare with { Manifest = manifest with { Entries = 0 } },
            "under-half" => bare with { Manifest = manifest with { Entries = 2 } },
            "over-half" => bare with { Manifest = manifest with { Entries = 3 } },
            "unreadable" => bare with { Problem = "bad manifest" },
            "damaged" => bare with { Manifest = manifest, Problem = "missing part" },
            "other-ring" => bare with { Manifest = manifest with { Ring = "other" } },
            "no-ring" => bare with { Manifest = manifest with { Ring = null } },
            "other-prefix" => bare with { Manifest = manifest with { Prefix = "" } },
            _ => throw new ArgumentOutOfRangeException(nameof(kind)),
        };
    }
}
