using KvNode.Files;
using KvNode.Storage.Sqlite;
using KvPlatform;

namespace KvNode.Migration;

/// <summary>The files that exist only in a format 2 folder, or have different contents there.</summary>
internal static class Format2Files
{
    private const long Cache = 8 << 20;

    /// <summary>The size of the data to migrate, in bytes.</summary>
    public static long SizeOf(FolderFiles files) => Databases(files).SelectMany(PartsOf).Sum(LengthOf);

    /// <summary>
    /// Deletes the old files once the folder has its new format, or finishes an interrupted deletion. The entry table
    /// goes last, so its presence shows that work is left. Only afterwards may the new journal reuse the file name.
    /// </summary>
    public static void Remove(FolderFiles files)
    {
        if (!File.Exists(files.Entries))
            return;
        foreach (var part in PartsOf(files.Journal))
            BusyFiles.Delete(part);
        BusyFiles.Delete(files.Migration);
        DiskSync.SyncFolder(files.Folder);
        foreach (var part in PartsOf(files.Entries).Reverse())
            BusyFiles.Delete(part);
        DiskSync.SyncFolder(files.Folder);
    }

    /// <summary>The <c>ordering</c> of the last event of all journals; null if there never was one.</summary>
    public static string? LastEvent(SqliteFile journal) =>
        journal.Text("SELECT count(*) FROM sqlite_master WHERE name = 'journal'") == "0"
            ? null
            : journal.Text("SELECT ifnull(max(ordering), 0) FROM journal");

    /// <summary>Keep this open while the journals are read, or each connection would be the first and last.</summary>
    public static SqliteFile OpenJournal(FolderFiles files) => new(files.Journal, Cache);

    private static string[] Databases(FolderFiles files) => [files.Entries, files.Journal];

    private static string[] PartsOf(string database) => [database, database + "-wal", database + "-shm"];

    private static long LengthOf(string file) => File.Exists(file) ? new FileInfo(file).Length : 0;
}
