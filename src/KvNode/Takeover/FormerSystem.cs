using Akka.Actor;
using Akka.Configuration;
using KvNode.Settings;
using Microsoft.Data.Sqlite;

namespace KvNode.Takeover;

/// <summary>
/// A temporary actor system that reads the previous release's journals from SQLite or PostgreSQL. It has a snapshot
/// store, and leaves no connection behind.
/// </summary>
internal static class FormerSystem
{
    /// <param name="node">The configuration of the node's own system.</param>
    public static ActorSystem Start(Config node)
    {
        var journal = node.GetConfig("akka.persistence.journal.sql");
        var (provider, connection) = (journal.GetString("provider-name"), journal.GetString("connection-string"));
        if (provider.StartsWith("SQLite", StringComparison.Ordinal))
            connection = new SqliteConnectionStringBuilder(connection) { Pooling = false }.ConnectionString;
        var database = $"provider-name = {provider}, connection-string = {ConfigLayers.Quote(connection)}";
        if (journal.GetString("default.schema-name") is { Length: > 0 } schema)
            database += $", default.schema-name = {ConfigLayers.Quote(schema)}";
        var config = ConfigurationFactory.ParseString(
            $$"""
            akka {
              loggers = []
              loglevel = OFF
              actor.provider = local
              coordinated-shutdown.run-by-clr-shutdown-hook = off
              persistence {
                # A machine that has much to do must not look like a damaged journal.
                journal-plugin-fallback.recovery-event-timeout = 10m
                # Whatever is missing is noticed by the events' numbers.
                journal.sql { {{database}}, replay-filter.mode = off }
                snapshot-store.plugin = "akka.persistence.snapshot-store.sql"
                snapshot-store.sql {
                  class = "Akka.Persistence.Sql.Snapshot.SqlSnapshotStore, Akka.Persistence.Sql"
                  table-mapping = default
                  {{database}}
                }
              }
            }
            """);
        return ActorSystem.Create("takeover", config.WithFallback(node));
    }
}
