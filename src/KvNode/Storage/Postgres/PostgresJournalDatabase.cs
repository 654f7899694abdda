using KvNode.Storage.Journals;
using LinqToDB;
using LinqToDB.Data;
using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>A journal in PostgreSQL, with its own pool of connections.</summary>
internal sealed class PostgresJournalDatabase : IJournalDatabase
{
    /// <summary>The pool size: enough for the journal's writer, plus concurrent recoveries and deletions.</summary>
    private const int MaxConnections = 8;

    /// <summary>The plugin has about ten statements, and runs one of them for every event.</summary>
    private const int PreparedStatements = 20;

    private const int NoTerm = -1;

    private readonly NpgsqlDataSource _pool;
    private readonly PostgresLock? _schema;
    private readonly bool _isSynced;

    /// <summary>The term of the schema's lock in which the journal was last read.</summary>
    private int _term = NoTerm;

    /// <param name="isSynced">Whether each commit must be durable at once.</param>
    /// <param name="schema">Admits the connections; null if the node has only its journal in this database. All commits
    /// are then synchronous, since nothing would notice that the server has lost some.</param>
    public PostgresJournalDatabase(string provider, string connection, bool isSynced, PostgresLock? schema)
    {
        (_schema, _isSynced) = (schema, isSynced || schema is null);
        _pool = new NpgsqlDataSourceBuilder(Tuned(connection)).UsePhysicalConnectionInitializer(
            Prepare,
            opened =>
            {
                Prepare(opened);
                return Task.CompletedTask;
            }).Build();
        var dialect = provider == ProviderName.PostgreSQL15
            ? new PostgresJournalProvider()
            : DataConnection.GetDataProvider(provider, connection)
                ?? throw new IOException($"{JournalSetup.Plugin}.provider-name = {provider}: no such provider");
        // The plugin reads the provider's name, so that is set too.
        Options = new DataOptions().UseProvider(provider).UseConnectionFactory(dialect, _ => _pool.CreateConnection());
    }

    public DataOptions Options { get; }

    public void Sync()
    {
        if (!_isSynced)
            _schema!.Sync();
    }

    public bool HasStayedUp() => _schema is null || _schema.Renew() == Volatile.Read(ref _term);

    /// <summary>Closes the idle connections, so that the recovery opens one and learns the current term.</summary>
    public void BeginRecovery()
    {
        if (_schema is null)
            return;
        _pool.Clear();
        Volatile.Write(ref _term, NoTerm);
    }

    public void Dispose() => _pool.Dispose();

    /// <summary>Tunes a connection string, keeping any pool size or auto-prepare limit that the user changed.</summary>
    internal static string Tuned(string connection)
    {
        var parts = PostgresSession.Parse(connection);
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

    private void Prepare(NpgsqlConnection connection)
    {
        using var command = connection.CreateCommand();
        command.CommandText = _isSynced ? PostgresSession.CommitDurably : "SET synchronous_commit = off";
        command.ExecuteNonQuery();
        if (_schema is null)
            return;
        _schema.Admit(connection);
        // A server that has crashed or failed over may lack the last events. The next one would leave a gap.
        var term = _schema.Renew();
        if (Interlocked.CompareExchange(ref _term, term, NoTerm) is var known and not NoTerm && known != term)
            throw new EntryTableException("the connection to PostgreSQL was lost, so the journal must be read again");
    }
}
