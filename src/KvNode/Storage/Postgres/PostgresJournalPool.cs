using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>The journal's pooled connections, which follow the primary.</summary>
/// <param name="prepare">Runs on each new connection whose server was accepted.</param>
internal sealed class PostgresJournalPool(
    string connectionString, PostgresPrimary primary, Action<NpgsqlConnection> prepare) : IDisposable
{
    /// <summary>The pool size: enough for the journal's writer, plus concurrent recoveries and deletions.</summary>
    private const int MaxConnections = 8;

    /// <summary>The plugin has about ten statements, and runs one of them for every event.</summary>
    private const int PreparedStatements = 20;

    private readonly Lock _gate = new();

    /// <summary>By the host that comes first, since a source cannot change their order.</summary>
    private readonly Dictionary<string, NpgsqlDataSource> _sources = [];

    /// <summary>The server of the connections in the pool.</summary>
    private volatile PostgresInstance? _server;

    private bool _isDisposed;

    /// <returns>A connection that is not open yet.</returns>
    public NpgsqlConnection CreateConnection()
    {
        lock (_gate)
        {
            ObjectDisposedException.ThrowIf(_isDisposed, this);
            if (primary.Current is var current && current != _server)
            {
                _server = current;
                Clear();
            }

            var first = current?.Address ?? "";
            if (!_sources.TryGetValue(first, out var source))
                _sources[first] = source = Build(first);
            return source.CreateConnection();
        }
    }

    /// <summary>Closes the idle connections now, and the others when they are returned.</summary>
    public void Clear()
    {
        lock (_gate)
        {
            foreach (var source in _sources.Values)
            {
                source.Clear();
                // Given several hosts, Npgsql would avoid one for 10 s after it was down or read-only.
                (source as NpgsqlMultiHostDataSource)?.ClearDatabaseStates();
            }
        }
    }

    public void Dispose()
    {
        lock (_gate)
        {
            _isDisposed = true;
            foreach (var source in _sources.Values)
                source.Dispose();
            _sources.Clear();
        }
    }

    /// <summary>Tunes a connection string, keeping any pool size or auto-prepare limit that the user changed.</summary>
    internal static string Tuned(string connection, string? firstHost = null)
    {
        var parts = PostgresSession.Parse(connection, firstHost);
        var unset = new NpgsqlConnectionStringBuilder();
        // All nodes share the server's limit of about a hundred connections.
        if (parts.MaxPoolSize == unset.MaxPoolSize)
            parts.MaxPoolSize = MaxConnections;
        if (parts.MaxAutoPrepare == unset.MaxAutoPrepare)
            parts.MaxAutoPrepare = PreparedStatements;
        // A reset would drop the session's settings and its lock.
        parts.NoResetOnClose = true;
        return parts.ConnectionString;
    }

    private NpgsqlDataSource Build(string firstHost) =>
        new NpgsqlDataSourceBuilder(Tuned(connectionString, firstHost)).UsePhysicalConnectionInitializer(
            Initialize,
            opened =>
            {
                Initialize(opened);
                return Task.CompletedTask;
            }).Build();

    private void Initialize(NpgsqlConnection connection)
    {
        primary.Accept(connection, _server);
        prepare(connection);
    }
}
