using System.Data.Common;
using System.Runtime.CompilerServices;
using KvNode.Storage.Journals;
using KvPlatform;
using LinqToDB;
using Microsoft.Data.Sqlite;

namespace KvNode.Storage.Sqlite;

/// <summary>A journal in a SQLite file.</summary>
internal sealed class SqliteJournalDatabase : IJournalDatabase
{
    /// <summary>
    /// The log's size at which SQLite copies it into the database; its default is 1,000. A checkpoint copies each page
    /// once, however often it changed, and the trimmed journal keeps reusing its pages. So rare checkpoints copy less.
    /// </summary>
    private const int MaxLogPages = 32_000;

    private const int MinLogPages = 4000;

    /// <summary>The log takes a 32nd of a small disk, and so leaves the reserve to deletes.</summary>
    private const long DiskBytesPerLogPage = 32 * 4096;

    private readonly ConditionalWeakTable<object, string> _prepared = [];
    private readonly string _pragmas;
    private readonly bool _isSynced;

    /// <summary>The path as SQLite has resolved it; empty before the first connection, or without a file.</summary>
    private volatile string _path = "";

    /// <summary>The connection string, which names the pool; null before the first connection.</summary>
    private volatile string? _pool;

    /// <summary>See <see cref="HoldFiles"/>.</summary>
    private SqliteFile? _holder;

    /// <param name="isSynced">Whether each commit is durable at once.</param>
    public SqliteJournalDatabase(string provider, string connection, bool isSynced)
    {
        _isSynced = isSynced;
        // Without a busy timeout, a commit fails at once while a deletion holds the lock. EXTRA equals FULL in WAL
        // mode; a file that the user has named may have a rollback journal, whose removal FULL does not sync.
        _pragmas = $"PRAGMA busy_timeout=5000; {SqliteFile.FullSync}; "
            + $"PRAGMA synchronous={(isSynced ? "EXTRA" : "NORMAL")}";
        Options = new DataOptions().UseConnectionString(provider, connection).UseAfterConnectionOpened(
            Prepare,
            (opened, _) =>
            {
                Prepare(opened);
                return Task.CompletedTask;
            });
    }

    public DataOptions Options { get; }

    /// <summary>
    /// Syncs the write-ahead log while commits go on. That is enough, because SQLite syncs the main file before it
    /// reuses or deletes the log.
    /// </summary>
    public void Sync()
    {
        if (_isSynced || _path is not { Length: > 0 } path)
            return;
        try
        {
            // Without a log, only the removal of a rollback journal can be unsynced.
            if (!TrySyncLog(path + "-wal"))
                DiskSync.SyncFolder(Path.GetDirectoryName(path)!);
        }
        catch (IOException e) when (DescriptorShortage.Caused(e))
        {
            throw new EntryTableException(e.Message, e);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new SyncFailedException(e.Message);
        }
    }

    /// <summary>A file cannot lose commits while this process lives.</summary>
    public bool HasAllCommits() => true;

    /// <summary>
    /// Keeps the journal's files open until disposal. The last connection to close deletes the log, and the plugin's
    /// may all close, after a failure or a long pause. Call it once, after the plugin has connected.
    /// </summary>
    /// <returns>Their paths; none if the journal is not in a file.</returns>
    /// <exception cref="EntryTableException">The file cannot be opened.</exception>
    public IReadOnlyList<string> HoldFiles()
    {
        if (_path is not { Length: > 0 } path)
            return [];
        _holder = new SqliteFile(path, cacheBytes: 0);
        // A connection opens the log at its first read.
        _holder.Execute("SELECT count(*) FROM sqlite_master");
        // The configured path may lead through a link, which can be redirected.
        var configured = new SqliteConnectionStringBuilder(_pool).DataSource;
        var file = File.Exists(configured) ? configured : path;
        return _holder.Text("PRAGMA journal_mode") == "wal" ? [file, path + "-wal"] : [file];
    }

    /// <summary>
    /// An open connection would keep the log from being merged into the file. Other nodes of the process keep theirs.
    /// </summary>
    public void Dispose()
    {
        _holder?.Dispose();
        if (_pool is null)
            return;
        using var own = new SqliteConnection(_pool);
        SqliteConnection.ClearPool(own);
    }

    /// <param name="diskSize">In bytes.</param>
    internal static int LogPagesFor(long diskSize) =>
        (int)Math.Clamp(diskSize / DiskBytesPerLogPage, MinLogPages, MaxLogPages);

    private static int LogPagesOf(string path) =>
        File.Exists(path) ? LogPagesFor(DiskSpace.Of(path).Size) : MinLogPages;

    private static bool TrySyncLog(string path)
    {
        try
        {
            // Closing a second handle of a file drops the process's POSIX locks on it. SQLite has none on its log.
            using var log = File.OpenHandle(
                path, FileMode.Open, FileAccess.ReadWrite, FileShare.ReadWrite | FileShare.Delete);
            DiskSync.Sync(log, path);
            return true;
        }
        catch (FileNotFoundException)
        {
            return false;
        }
    }

    /// <summary>The plugin opens a connection for each operation, but a pooled one has kept its pragmas.</summary>
    private void Prepare(DbConnection connection)
    {
        var native = (object?)(connection as SqliteConnection)?.Handle ?? connection;
        if (_prepared.TryGetValue(native, out _))
            return;
        using var command = connection.CreateCommand();
        _path = connection.DataSource ?? "";
        _pool = (connection as SqliteConnection)?.ConnectionString;
        command.CommandText = $"{_pragmas}; PRAGMA wal_autocheckpoint={LogPagesOf(_path)}";
        command.ExecuteNonQuery();
        _prepared.Add(native, _pragmas);
    }
}
