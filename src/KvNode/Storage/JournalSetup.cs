using System.Data.Common;
using System.Runtime.CompilerServices;
using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence.Sql.Config;
using KvNode.Storage.Postgres;
using KvNode.Storage.Sqlite;
using LinqToDB;
using Microsoft.Data.Sqlite;
using Npgsql;

namespace KvNode.Storage;

/// <summary>Sets the connection options for which the journal plugin has no configuration keys.</summary>
internal static class JournalSetup
{
    /// <summary>The pool size: enough for the journal's writer, plus concurrent recoveries and deletions.</summary>
    private const int MostConnections = 8;

    /// <summary>The plugin has about ten statements, and runs one of them for every event.</summary>
    private const int PreparedStatements = 20;

    /// <param name="akka">The full configuration of the journal's actor system.</param>
    public static ActorSystemSetup AddTo(ActorSystemSetup setup, Config akka, bool isSynced)
    {
        var plugin = akka.GetConfig("akka.persistence.journal.sql");
        var (provider, connection) = (plugin.GetString("provider-name", ""), plugin.GetString("connection-string", ""));
        if (provider.StartsWith("SQLite", StringComparison.OrdinalIgnoreCase))
        {
            var options = OfSqlite(provider, connection, isSynced);
            return setup.And(new DataOptionsSetup(options)).And(new JournalInsertSetup(options));
        }

        return provider.StartsWith("PostgreSQL", StringComparison.OrdinalIgnoreCase)
            ? setup.And(new DataOptionsSetup(OptionsOf(provider, Tuned(connection))))
            : setup;
    }

    internal static DataOptions OptionsOf(string provider, string connection)
    {
        // The plugin reads the provider's name, so that is set in any case.
        var options = new DataOptions().UseConnectionString(provider, connection);
        return provider == ProviderName.PostgreSQL15 ? options.UseDataProvider(new PostgresJournalProvider()) : options;
    }

    private static DataOptions OfSqlite(string provider, string connection, bool isSynced)
    {
        // Without a busy timeout, a commit fails at once while a deletion holds the lock.
        var pragmas = $"PRAGMA busy_timeout=5000; PRAGMA synchronous={(isSynced ? "FULL" : "NORMAL")}";
        ConditionalWeakTable<object, string> prepared = [];
        return OptionsOf(provider, connection).UseAfterConnectionOpened(
            opened => Run(opened, pragmas, prepared),
            (opened, _) =>
            {
                Run(opened, pragmas, prepared);
                return Task.CompletedTask;
            });
    }

    /// <summary>The plugin opens a connection for each operation, but a pooled one has kept its pragmas.</summary>
    private static void Run(DbConnection connection, string pragmas, ConditionalWeakTable<object, string> prepared)
    {
        var native = (object?)(connection as SqliteConnection)?.Handle ?? connection;
        if (prepared.TryGetValue(native, out _))
            return;
        using var command = connection.CreateCommand();
        command.CommandText = pragmas;
        command.ExecuteNonQuery();
        prepared.Add(native, pragmas);
    }

    /// <summary>Tunes a connection string, keeping any pool size or auto-prepare limit that the user changed.</summary>
    internal static string Tuned(string connection)
    {
        var parts = new NpgsqlConnectionStringBuilder(connection);
        var unset = new NpgsqlConnectionStringBuilder();
        // All nodes share the server's limit of about a hundred connections.
        if (parts.MaxPoolSize == unset.MaxPoolSize)
            parts.MaxPoolSize = MostConnections;
        if (parts.MaxAutoPrepare == unset.MaxAutoPrepare)
            parts.MaxAutoPrepare = PreparedStatements;
        // The plugin leaves no session state, so a reset before each event is unnecessary.
        parts.NoResetOnClose = true;
        return parts.ConnectionString;
    }
}
