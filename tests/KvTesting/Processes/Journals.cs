namespace KvTesting.Processes;

/// <summary>The kinds of journal, as <c>--journal</c> names them, and their files in a data folder.</summary>
public static class Journals
{
    public const string Sqlite = "sqlite";
    public const string Segments = "segments";

    public static string OtherThan(string journal) => journal == Sqlite ? Segments : Sqlite;

    /// <summary>The journal that counts, by the folder's format.</summary>
    public static string Of(string dataFolder) =>
        FormatOf(dataFolder).EndsWith($" {Segments}", StringComparison.Ordinal) ? Segments : Sqlite;

    public static string FormatOf(string dataFolder) => File.ReadAllText(Path.Combine(dataFolder, "format"));

    /// <summary>The journals that have files in the folder, whether or not they count.</summary>
    public static IEnumerable<string> FoundIn(string dataFolder)
    {
        if (Directory.EnumerateFiles(dataFolder, "journal.db*").Any())
            yield return Sqlite;
        if (Directory.Exists(Path.Combine(dataFolder, "segments")))
            yield return Segments;
    }

    /// <summary>Fails unless this journal counts, and the other one has left no file.</summary>
    public static void AssertOnly(string journal, string dataFolder)
    {
        Assert.Equal(journal, Of(dataFolder));
        Assert.Equal([journal], FoundIn(dataFolder));
    }

    /// <summary>The files that commits go to, in order of their first use. Later ones may not exist yet.</summary>
    public static string[] CommitFiles(string journal, string dataFolder) => journal == Sqlite
        ? [Path.Combine(dataFolder, "journal.db-wal")]
        : [.. Enumerable.Range(1, 50).Select(number => SegmentFile(dataFolder, number))];

    public static string SegmentFile(string dataFolder, int number) =>
        Path.Combine(dataFolder, "segments", $"{number:d6}.seg");

    public static string SegmentIndex(string dataFolder) => Path.Combine(dataFolder, "segments", "index");
}
