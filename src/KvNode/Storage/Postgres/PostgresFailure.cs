using System.Net.Sockets;
using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>Runs a database call, and rethrows its failures with the database's name and a remedy.</summary>
internal static class PostgresFailure
{
    /// <exception cref="EntryTableException">The server refuses the call, or cannot be reached.</exception>
    public static T Wrap<T>(string place, Func<T> run)
    {
        try
        {
            return run();
        }
        // Npgsql reports a broken connection as an InvalidOperationException.
        catch (Exception e) when (e is NpgsqlException or SocketException or TimeoutException
            or InvalidOperationException || (e is IOException && e is not EntryTableException))
        {
            var server = e as PostgresException;
            var reason = server?.MessageText ?? e.InnerException?.Message ?? e.Message;
            var message = $"cannot use {place}: {reason}. {Advice(server?.SqlState)}";
            throw server?.SqlState is PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted
                ? new TableDamagedException(message, e)
                : new EntryTableException(message, e);
        }
    }

    /// <summary>
    /// Whether the server or the network has ended the connection, or it has become read-only. A timeout does not
    /// count: the server may still be at work, and the caller has waited long enough.
    /// </summary>
    public static bool NeedsNewConnection(Exception? failure) => failure switch
    {
        null or TimeoutException => false,
        PostgresException { SqlState: PostgresErrorCodes.ReadOnlySqlTransaction } => true,
        // 57P is a shutdown, a terminated backend or an idle timeout; 08 is a connection exception.
        PostgresException server => server.SqlState is ['5', '7', 'P', ..] or ['0', '8', ..],
        NpgsqlException { InnerException: IOException or SocketException } => true,
        // The plugin adds the failure of its rollback.
        AggregateException several => several.InnerExceptions.Any(NeedsNewConnection),
        _ => NeedsNewConnection(failure.InnerException),
    };

    private static string Advice(string? state) => state switch
    {
        PostgresErrorCodes.InvalidPassword or PostgresErrorCodes.InvalidAuthorizationSpecification =>
            "Check the user and password in kv.storage.postgres.connection-string, and the server's pg_hba.conf",
        PostgresErrorCodes.InvalidCatalogName => "Create the database first",
        PostgresErrorCodes.InsufficientPrivilege =>
            "The role needs privileges to use the schema and its tables, and to create missing tables",
        PostgresErrorCodes.DiskFull => "The server's disk is full: writes resume when space is available",
        PostgresErrorCodes.TooManyConnections =>
            "Raise the server's max_connections, or lower kv.storage.read-connections",
        PostgresErrorCodes.ReadOnlySqlTransaction =>
            "The server is read-only, perhaps a standby: connect to the primary",
        PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted =>
            "The database is damaged: check the server log, then restore a backup. Refill the node from the replicas "
            + "only if the other nodes are ready, since they may use the same server",
        null => "Check that the server is running, reachable and writable. The operation will be retried",
        _ => "The operation will be retried",
    };
}
