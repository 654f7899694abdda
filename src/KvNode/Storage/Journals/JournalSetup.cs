using Akka.Actor.Setup;
using Akka.Configuration;
using Akka.Persistence.Sql.Config;
using Akka.Persistence.Sql.Journal;
using KvNode.Storage.Postgres;
using KvNode.Storage.Sqlite;

namespace KvNode.Storage.Journals;

/// <summary>Gives an actor system its journal's store, with options for which the plugin has no keys.</summary>
internal sealed class JournalSetup(IJournalStore store) : Setup
{
    public const string Plugin = "akka.persistence.journal.sql";

    private IJournalStore Store => store;

    /// <summary>Whether the journal is Akka.Persistence.Sql's, and not a plugin of the user's.</summary>
    public static bool IsSql(Config akka) =>
        akka.GetString("akka.persistence.journal.plugin", "") == Plugin
        && Type.GetType(akka.GetString($"{Plugin}.class", ""))?.IsAssignableTo(typeof(SqlWriteJournal)) == true;

    /// <param name="akka">The full configuration of the journal's actor system.</param>
    /// <param name="isSynced">Whether each commit is durable at once.</param>
    /// <param name="schema">The lock on the node's PostgreSQL schema, if it has one.</param>
    public static ActorSystemSetup AddTo(ActorSystemSetup setup, Config akka, bool isSynced, PostgresLock? schema)
    {
        var plugin = akka.GetConfig(Plugin);
        var provider = plugin.GetString("provider-name", "");
        var connection = plugin.GetString("connection-string", "");
        if (provider.StartsWith("SQLite", StringComparison.OrdinalIgnoreCase))
            return With(new SqliteJournalDatabase(provider, connection, isSynced));
        if (!provider.StartsWith("PostgreSQL", StringComparison.OrdinalIgnoreCase))
            return setup;
        // A lock in one database says nothing about a journal that is configured into another.
        var fence = schema?.Settings.ConnectionString == connection ? schema : null;
        return With(new PostgresJournalDatabase(provider, connection, isSynced, fence));

        ActorSystemSetup With(IJournalDatabase found) =>
            setup.And(new DataOptionsSetup(found.Options)).And(new JournalSetup(found));
    }

    /// <returns>Null if the journal is in neither segment files, SQLite nor PostgreSQL.</returns>
    public static IJournalStore? StoreOf(ActorSystem system) => system.Settings.Setup.Get<JournalSetup>().Value?.Store;

    /// <summary>Closes the database's connections when the system ends. The plugin leaves them in their pool.</summary>
    public static void CloseWith(ActorSystem system)
    {
        if (StoreOf(system) is IJournalDatabase found)
            system.RegisterOnTermination(found.Dispose);
    }
}
