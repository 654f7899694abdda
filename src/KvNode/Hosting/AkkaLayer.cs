using Akka.Configuration;
using KvNode.Files;
using KvNode.Lifecycle;
using KvNode.Logging;
using KvNode.Remoting;
using KvNode.Storage;
using KvNode.Storage.Journals;

namespace KvNode.Hosting;

/// <summary>
/// Derives <c>akka.*</c> keys from the node's settings. Files and the command line override them, except for the keys
/// that the node's code relies on.
/// </summary>
internal static class AkkaLayer
{
    public static Config For(NodeSettings settings)
    {
        var plugin = Plugin(settings);
        var derived = ConfigurationFactory.ParseString(
            $$"""
            akka {
              loglevel = {{AkkaLevel(settings.Log)}}
              remote.dot-netty.tcp {
                hostname = {{ConfigLayers.Quote(settings.Bind.Host ?? settings.Host)}}
                {{BindSettings.AkkaPorts(settings.RemotePort, settings.Bind.Port)}}
                maximum-frame-size = {{FrameSize.Default}}b
              }
              persistence.journal.sql { {{plugin}} }
            }
            """);
        var decided = ConfigurationFactory.ParseString(
            $$"""
            akka {
              logger-formatter = "Akka.Event.SemanticLogMessageFormatter, Akka"
              actor.guardian-supervisor-strategy = {{ConfigLayers.Quote(TreeStrategy.Configurator.ClassName)}}
              actor.serialize-messages = off
              actor.range-dispatcher.dedicated-thread-pool.thread-count = {{settings.Range.Threads}}
              actor.background-dispatcher.nice = {{settings.Storage.BackgroundNice}}
              remote.dot-netty.tcp.public-hostname = {{ConfigLayers.Quote(settings.Host)}}
              coordinated-shutdown {
                terminate-actor-system = off
                run-by-actor-system-terminate = off
                run-by-clr-shutdown-hook = off
                exit-clr = off
              }
            }
            """);
        return decided.WithFallback(settings.Config).WithFallback(derived);
    }

    /// <summary>
    /// A custom storage provider that comes without a journal gets the usual file in the data folder.
    /// </summary>
    /// <returns>That file; null for a built-in storage, or if the configuration names another journal.</returns>
    public static string? JournalOfCustomStorage(NodeSettings settings) =>
        settings.Database.Class is not null && JournalSetup.IsSql(settings.Config) && !IsElsewhere(settings)
            ? new FolderFiles(settings.DataFolder).Journal
            : null;

    private static string Plugin(NodeSettings settings)
    {
        var database = settings.Database;
        var file = new FolderFiles(settings.DataFolder).Journal;
        return database.IsPostgres
            ? $"provider-name = PostgreSQL.15, connection-string = {ConfigLayers.Quote(database.ConnectionString)}, "
                + $"default.schema-name = {ConfigLayers.Quote(database.Schema)}"
            : $"provider-name = SQLite.MS, connection-string = {ConfigLayers.Quote(JournalFile.ConnectionTo(file))}, "
                + $"auto-initialize = {(IsElsewhere(settings) ? "on" : "off")}"
                + (IsElsewhere(settings) ? "" : $", plugin-dispatcher = {StorageDispatchers.Journal}");
    }

    /// <summary>True for a custom journal database, in which <see cref="JournalFile"/> has created no table.</summary>
    private static bool IsElsewhere(NodeSettings settings) =>
        settings.Config.HasPath("akka.persistence.journal.sql.connection-string");

    private static string AkkaLevel(LogSettings log) => log.Level switch
    {
        Microsoft.Extensions.Logging.LogLevel.Debug => "DEBUG",
        Microsoft.Extensions.Logging.LogLevel.Warning => "WARNING",
        Microsoft.Extensions.Logging.LogLevel.Error => "ERROR",
        _ => "INFO",
    };
}
