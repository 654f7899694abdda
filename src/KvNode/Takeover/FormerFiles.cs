using KvNode.Files;
using KvNode.Storage.Sqlite;

namespace KvNode.Takeover;

/// <summary>The files that only a folder of format 2 has, or that are others there.</summary>
internal static class FormerFiles
{
    private const long Cache = 8 << 20;

    /// <summary>Bytes of what is taken over.</summary>
    public static long SizeOf(FolderFiles files) => Databases(files).SelectMany(PartsOf).Sum(LengthOf);

    /// <summary>
    /// Removes them from a folder that has its new format, where that was interrupted too. The journal's new file gets
    /// its name only after that: the entry table goes last, and tells that there is something left to remove.
    /// </summary>
    public static void Remove(FolderFiles files)
    {
        if (!File.Exists(files.Entries))
            return;
        foreach (var part in PartsOf(files.Journal))
            File.Delete(part);
        File.Delete(files.Takeover);
        DiskSync.SyncFolder(files.Folder);
        foreach (var part in PartsOf(files.Entries).Reverse())
            File.Delete(part);
        DiskSync.SyncFolder(files.Folder);
    }

    /// <summary>Of the last event that the journals had; null when there never was one.</summary>
    public static string? LastEvent(SqliteFile journal) =>
        journal.Text("SELECT count(*) FROM sqlite_master WHERE name = 'journal'") == "0"
            ? null
            : journal.Text("SELECT ifnull(max(ordering), 0) FROM journal");

    /// <summary>Open as long as the journals are read: else each connection would be the first one and the last.
    /// </summary>
    public static SqliteFile OpenJournal(FolderFiles files) => new(files.Journal, Cache);

    private static string[] Databases(FolderFiles files) => [files.Entries, files.Journal];

    private static string[] PartsOf(string database) => [database, database + "-wal", database + "-shm"];

    private static long LengthOf(string file) => File.Exists(file) ? new FileInfo(file).Length : 0;
}
