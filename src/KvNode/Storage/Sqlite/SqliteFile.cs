using SQLitePCL;

namespace KvNode.Storage.Sqlite;

/// <summary>
/// One connection to a database file, for one thread at a time. It serves the start, backups and migrations, and no
/// request. It calls SQLite's C API, and turns each error into an exception that says what to do.
/// </summary>
internal sealed class SqliteFile : IDisposable
{
    /// <summary>Makes commits and checkpoints empty the drive's cache on macOS; other systems ignore it.</summary>
    public const string FullSync = "PRAGMA fullfsync=ON";

    private readonly sqlite3 _handle;

    static SqliteFile() => Batteries_V2.Init();

    /// <param name="path">The file is created if it does not exist.</param>
    /// <param name="cacheBytes">The size of this connection's page cache.</param>
    /// <exception cref="EntryTableException">The file cannot be opened, or is not a SQLite database.</exception>
    public SqliteFile(string path, long cacheBytes)
    {
        Path = path;
        const int Flags = raw.SQLITE_OPEN_READWRITE | raw.SQLITE_OPEN_CREATE | raw.SQLITE_OPEN_NOMUTEX;
        var code = raw.sqlite3_open_v2(path, out _handle, Flags, null);
        try
        {
            if (code != raw.SQLITE_OK)
                throw Failure(code);
            Execute("PRAGMA busy_timeout=2000");
            Execute(FullSync);
            Execute($"PRAGMA cache_size={-Math.Max(64, cacheBytes / 1024)}");
            Execute("PRAGMA temp_store=MEMORY");
        }
        catch
        {
            _handle.Dispose();
            throw;
        }
    }

    public string Path { get; }

    /// <exception cref="EntryTableException">SQLite cannot prepare the statement.</exception>
    public SqliteQuery Prepare(string sql)
    {
        var code = raw.sqlite3_prepare_v2(_handle, sql, out var statement);
        return code == raw.SQLITE_OK ? new SqliteQuery(this, statement) : throw Failure(code);
    }

    public void Execute(string sql)
    {
        using var query = Prepare(sql);
        query.Run();
    }

    /// <summary>The first column of the first row, null without a row.</summary>
    public string? Text(string sql)
    {
        using var query = Prepare(sql);
        return query.Step() ? query.Text(0) : null;
    }

    /// <summary>Builds the exception for this connection's most recent error.</summary>
    internal EntryTableException Failure(int code)
    {
        var extended = raw.sqlite3_extended_errcode(_handle);
        var advice = Advice(extended == raw.SQLITE_IOERR_SHMSIZE ? raw.SQLITE_FULL : code & 0xff);
        var message = $"cannot use {Path}: {raw.sqlite3_errmsg(_handle).utf8_to_string()}. {advice}";
        if ((code & 0xff) == raw.SQLITE_CANTOPEN)
            message = DiskShortage.Explain(message, Path);
        if (extended is raw.SQLITE_IOERR_FSYNC or raw.SQLITE_IOERR_DIR_FSYNC)
            return new SyncFailedException(message);
        return (code & 0xff) is raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB
            ? new TableDamagedException(message)
            : new EntryTableException(message);
    }

    public void Dispose() => _handle.Dispose();

    private static string Advice(int code) => code switch
    {
        // The statements never change, so an SQL error means that the file has changed.
        raw.SQLITE_CORRUPT or raw.SQLITE_NOTADB or raw.SQLITE_ERROR =>
            $"The file is damaged or is not a SQLite database. {Remedies.Restore}",
        raw.SQLITE_FULL => "The disk is full: a running node resumes when space is available",
        raw.SQLITE_BUSY or raw.SQLITE_LOCKED => "The file is locked by another process: only one process may use it",
        raw.SQLITE_CANTOPEN => "Check that the folder exists and is writable",
        raw.SQLITE_READONLY or raw.SQLITE_PERM => "This process needs write permission on the file and its folder",
        raw.SQLITE_IOERR => "A read or write failed: check the disk and the system log",
        _ => "The operation will be retried",
    };
}
