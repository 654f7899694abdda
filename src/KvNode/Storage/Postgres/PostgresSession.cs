using Npgsql;
using NpgsqlTypes;

namespace KvNode.Storage.Postgres;

/// <summary>A connection to the node's schema, for one thread at a time. Repeated statements are prepared.</summary>
/// <remarks>
/// A commit that has timed out may be visible on the primary before a synchronous standby has it. So the node makes
/// another commit, which waits for the standby, before it replays its journal or reloads its hash trees.
/// </remarks>
internal sealed class PostgresSession : IDisposable
{
    /// <summary>
    /// Makes the session's commits synchronous, at the server's level unless that is off. It is set in any case, so
    /// that a reload of the server's configuration cannot turn it off.
    /// </summary>
    public const string CommitDurably =
        """
        SELECT set_config('synchronous_commit', replace(current_setting('synchronous_commit'), 'off', 'on'), false)
        """;

    /// <summary>
    /// For connections that hold a lock. Keepalives do not cover a reply that is never acknowledged; since version 12,
    /// <c>tcp_user_timeout</c> does.
    /// </summary>
    public const string NoticeDeadClient =
        $"""
        SELECT {KeepAlive}, CASE WHEN current_setting('tcp_user_timeout', true) IS NOT NULL
            THEN set_config('tcp_user_timeout', '10000', false) END
        """;

    private const int PreparedStatements = 16;

    // A node that is cut off must not keep its locks and snapshots for the two hours that TCP allows by default.
    private const string KeepAlive =
        """
        set_config('tcp_keepalives_idle', '5', false), set_config('tcp_keepalives_interval', '1', false),
            set_config('tcp_keepalives_count', '5', false)
        """;

    private const string Prepare = $"{CommitDurably}, {KeepAlive}, set_config('search_path', $1, false)";

    private readonly NpgsqlConnection _connection;

    /// <exception cref="EntryTableException">The database cannot be reached or used.</exception>
    public PostgresSession(PostgresTableSettings settings)
    {
        var before = settings.Primary?.Current;
        var builder = Parse(settings.ConnectionString, before?.Address, settings.OnlyReads);
        builder.Pooling = false;
        builder.Enlist = false;
        // Given several hosts, Npgsql would avoid one for 10 s after it has ended a connection.
        builder.HostRecheckSeconds = 0;
        builder.AutoPrepareMinUsages = 2;
        builder.MaxAutoPrepare = PreparedStatements;
        Place = PlaceOf(settings);
        _connection = new NpgsqlConnection(builder.ConnectionString);
        try
        {
            Server = PostgresFailure.Wrap(Place, () =>
            {
                _connection.Open();
                using var prepare = Command(Prepare, new NpgsqlParameter { Value = Quoted(settings.Schema) });
                prepare.ExecuteNonQuery();
                return settings.Primary?.Accept(_connection, before, settings.OnlyReads);
            });
        }
        catch
        {
            _connection.Dispose();
            throw;
        }
    }

    /// <summary>The database's location, for messages; it omits the user and password.</summary>
    public string Place { get; }

    public NpgsqlConnection Connection => _connection;

    /// <summary>Null for a table that no node owns.</summary>
    public PostgresInstance? Server { get; }

    /// <summary>Whether the node has gone on to another server, so that this one may lack its commits.</summary>
    public bool IsLeftBehind => Server is { Replaced.IsCancellationRequested: true };

    /// <summary>Opens a session that may write, because the schema's lock has admitted it.</summary>
    /// <exception cref="TableStoppedException">Another node has taken the schema.</exception>
    /// <exception cref="EntryTableException">The database cannot be reached, or refuses the user.</exception>
    public static PostgresSession ToWrite(PostgresTableSettings settings)
    {
        var session = new PostgresSession(settings);
        try
        {
            settings.Lock?.Admit(session._connection);
            return session;
        }
        catch
        {
            session.Dispose();
            throw;
        }
    }

    /// <summary>
    /// Reads a connection string, and makes each timeout a failure. Npgsql would cancel the command and wait for its
    /// result, but a commit that is cancelled while it waits for a standby reports success.
    /// </summary>
    /// <param name="firstHost">
    /// Of several hosts, the one to try first, with its port. Npgsql would wait for one that hangs at each attempt:
    /// with these timeouts, it does not remember it as down.
    /// </param>
    /// <param name="onlyReads">Of several hosts, a primary that is read-only will do.</param>
    public static NpgsqlConnectionStringBuilder Parse(
        string connection, string? firstHost = null, bool onlyReads = false)
    {
        var parts = new NpgsqlConnectionStringBuilder(connection) { CancellationTimeout = -1 };
        if (parts.Host?.Split(',', StringSplitOptions.TrimEntries) is not { Length: > 1 } hosts)
            return parts;
        parts.Host = string.Join(',', hosts.OrderBy(host => host != firstHost && $"{host}:{parts.Port}" != firstHost));
        parts.TargetSessionAttributes = onlyReads ? "primary" : "read-write";
        parts.LoadBalanceHosts = false;
        return parts;
    }

    /// <inheritdoc cref="Place"/>
    public static string PlaceOf(PostgresTableSettings settings)
    {
        var parts = new NpgsqlConnectionStringBuilder(settings.ConnectionString);
        // In a list, each host may have a port of its own.
        var server = parts.Host?.Contains(',') == true ? parts.Host : $"{parts.Host}:{parts.Port}";
        return $"PostgreSQL {server}/{parts.Database ?? parts.Username}, schema {settings.Schema}";
    }

    public static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"")}\"";

    public NpgsqlTransaction Begin(System.Data.IsolationLevel level = System.Data.IsolationLevel.ReadCommitted) =>
        _connection.BeginTransaction(level);

    /// <param name="sql">A single statement. Given several, Npgsql sends all but the first on a thread-pool thread, and
    /// blocks on it.</param>
    public void Execute(string sql)
    {
        using var command = new NpgsqlCommand(sql, _connection);
        command.ExecuteNonQuery();
    }

    public string? Text(string sql)
    {
        using var command = new NpgsqlCommand(sql, _connection);
        return command.ExecuteScalar()?.ToString();
    }

    public NpgsqlCommand Command(string sql, params ReadOnlySpan<NpgsqlParameter> parameters)
    {
        var command = new NpgsqlCommand(sql, _connection);
        foreach (var parameter in parameters)
            command.Parameters.Add(parameter);
        return command;
    }

    public static NpgsqlParameter Value(long value) => new NpgsqlParameter<long> { TypedValue = value };

    public static NpgsqlParameter Value(ReadOnlyMemory<byte> value) =>
        new NpgsqlParameter<ReadOnlyMemory<byte>> { TypedValue = value, NpgsqlDbType = NpgsqlDbType.Bytea };

    /// <summary>An array parameter that holds one column for <c>unnest</c>.</summary>
    public static NpgsqlParameter Column<T>(T[] values, NpgsqlDbType type) =>
        new NpgsqlParameter<T[]> { TypedValue = values, NpgsqlDbType = NpgsqlDbType.Array | type };

    public void Dispose() => _connection.Dispose();
}
