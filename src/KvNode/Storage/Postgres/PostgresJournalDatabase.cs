using KvNode.Storage.Journals;
using LinqToDB;
using LinqToDB.Data;
using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>A journal in PostgreSQL, with its own pool of connections.</summary>
internal sealed class PostgresJournalDatabase : IJournalDatabase
{
    private readonly PostgresJournalPool _pool;
    private readonly PostgresLock? _schema;
    private readonly bool _isSynced;
    private volatile PostgresJournalEnd? _end;

    /// <param name="isSynced">Whether each commit must be durable at once.</param>
    /// <param name="schema">Admits the connections; null if the node has only its journal in this database. All commits
    /// are then synchronous, since a sync needs the lock's connection.</param>
    public PostgresJournalDatabase(string provider, string connection, bool isSynced, PostgresLock? schema)
    {
        _schema = schema;
        _isSynced = isSynced || schema is null;
        var primary = schema?.Settings.Primary ?? new PostgresPrimary(meta: null);
        _pool = new PostgresJournalPool(connection, primary, Prepare);
        var dialect = provider == ProviderName.PostgreSQL15
            ? new PostgresJournalProvider()
            : DataConnection.GetDataProvider(provider, connection)
                ?? throw new IOException($"{JournalSetup.Plugin}.provider-name = {provider}: no such provider");
        // The plugin reads the provider's name, so that is set too.
        Options = new DataOptions().UseProvider(provider).UseConnectionFactory(dialect, _ => _pool.CreateConnection());
    }

    public DataOptions Options { get; }

    /// <summary>Null if the node has only its journal in this database.</summary>
    public PostgresLock? SchemaLock => _schema;

    /// <summary>Each new connection checks that the server has this event. Null while it is unknown.</summary>
    public PostgresJournalEnd? End
    {
        get => _end;
        set
        {
            _end = value;
            if (value is not null)
                _schema?.JournalLoss.Record(value);
        }
    }

    public void Sync()
    {
        if (!_isSynced)
            _schema!.Sync();
    }

    public bool HasAllCommits() =>
        _schema is null || End is not { } end || _schema.Run(session => end.IsIn(session.Connection));

    /// <summary>Runs a statement about the journal <c>$1</c> and its last event <c>$2</c>.</summary>
    public async Task<int> ExecuteAsync(string sql, PostgresJournalEnd end, CancellationToken cancellation)
    {
        await using var connection = _pool.CreateConnection();
        await connection.OpenAsync(cancellation);
        await using var command = end.Command(sql, connection);
        return await command.ExecuteNonQueryAsync(cancellation);
    }

    /// <summary>Closes the pool's connections. Whatever has made one fail probably affects the others too.</summary>
    public void Disconnect() => _pool.Clear();

    public void Dispose() => _pool.Dispose();

    private void Prepare(NpgsqlConnection connection)
    {
        using var command = connection.CreateCommand();
        command.CommandText = _isSynced ? PostgresSession.CommitDurably : "SET synchronous_commit = off";
        command.ExecuteNonQuery();
        PostgresCompression.PreferLz4(connection);
        _schema?.Admit(connection);
        // A server that has crashed or failed over may lack the last events. The next one would leave a gap.
        if (End is { } end && !end.IsIn(connection))
        {
            throw new EntryTableException(
                $"PostgreSQL lost event {end.SequenceNr} in a crash or failover, so the journal must be read again");
        }
    }
}
