using KvNode.Storage.Tables;
using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Keeps all of a node's connections on one server: the last writable one that a new connection has reached. That
/// server must have every <see cref="PostgresCommit"/> that was confirmed, or no connection is accepted any more.
/// </summary>
/// <remarks>
/// A standby grants advisory locks and answers queries, but may lag. Its rows would be stale, and its token, journal
/// and history would look like a takeover or a rollback. A former primary that still answers is no better. So each new
/// connection is checked before its first use, and the kept ones are dropped once their server is replaced.
/// </remarks>
/// <param name="meta">The qualified name of the table <c>meta</c>; null if the database has only a journal.</param>
internal sealed class PostgresPrimary(string? meta)
{
    private const string Describe =
        """
        SELECT pg_is_in_recovery(), current_setting('transaction_read_only')::boolean,
            extract(epoch FROM pg_postmaster_start_time())::text
        """;

    private readonly Lock _gate = new();
    private readonly CommitSerials _serials = new();
    private volatile PostgresInstance? _current;

    /// <summary>Null before the first connection.</summary>
    public PostgresInstance? Current => _current;

    /// <summary>Accepts the connection's server, which replaces the current one if it is another.</summary>
    /// <param name="before">What <see cref="Current"/> was before the connection was opened.</param>
    /// <param name="onlyReads">Also accepts the current server while it is read-only: it has every commit.</param>
    /// <exception cref="TableStoppedException">The database has lost commits.</exception>
    /// <exception cref="EntryTableException">The connection must not be used.</exception>
    public PostgresInstance Accept(NpgsqlConnection connection, PostgresInstance? before, bool onlyReads = false)
    {
        var (isStandby, isReadOnly, startTime) = Ask(connection);
        if (isStandby)
            throw Refusal(connection, "is a standby. The node needs an address that leads to the primary");
        var (stored, confirmedBefore) = ReadSerial(connection);
        lock (_gate)
        {
            var same = _current?.StartTime == startTime ? _current : null;
            if (isReadOnly && !(onlyReads && same is not null))
                throw Refusal(connection, "is read-only. Turn default_transaction_read_only off, or use the primary");
            // A slow connection to the former server must not lead the node back there.
            if (same is null && _current != before)
                throw Refusal(connection, "has been replaced by another one. The operation will be retried");
            // Only the current server can have confirmed a commit since the serial was read.
            _serials.Check(stored, same is null ? _serials.Confirmed : confirmedBefore);
            ThrowIfLost();
            if (same is not null)
                return same;
            before?.Replace();
            return _current = new PostgresInstance(startTime, AddressOf(connection));
        }
    }

    /// <inheritdoc cref="CommitSerials.Issue"/>
    public long Issue(PostgresSession session, long stored)
    {
        lock (_gate)
        {
            ThrowUnlessCurrent(session);
            var serial = _serials.Issue(stored);
            ThrowIfLost();
            return serial;
        }
    }

    /// <summary>Requires this commit of every server from now on.</summary>
    /// <exception cref="EntryTableException">Another server was accepted without that requirement.</exception>
    public void Confirm(PostgresSession session, long serial)
    {
        lock (_gate)
        {
            ThrowUnlessCurrent(session);
            _serials.Confirm(serial);
        }
    }

    private (long Stored, long ConfirmedBefore) ReadSerial(NpgsqlConnection connection)
    {
        long confirmed;
        lock (_gate)
            confirmed = _serials.Confirmed;
        // Before the first commit, the table may not exist.
        if (confirmed == 0)
            return (0, 0);
        using var command = new NpgsqlCommand($"SELECT value::bigint FROM {meta} WHERE name = 'syncs'", connection);
        return ((long?)command.ExecuteScalar() ?? 0, confirmed);
    }

    private void ThrowUnlessCurrent(PostgresSession session)
    {
        if (session.Server != _current)
            throw new EntryTableException($"{session.Place} has moved to another server. The write will be retried");
    }

    private void ThrowIfLost()
    {
        if (_serials.Loss is not { } loss)
            return;
        // This ends the use of the connections that are open.
        _current?.Replace();
        throw new TableStoppedException(loss);
    }

    private static (bool IsStandby, bool IsReadOnly, string StartTime) Ask(NpgsqlConnection connection)
    {
        using var command = new NpgsqlCommand(Describe, connection);
        using var row = command.ExecuteReader();
        row.Read();
        return (row.GetBoolean(0), row.GetBoolean(1), row.GetString(2));
    }

    private static EntryTableException Refusal(NpgsqlConnection connection, string reason) =>
        new($"the PostgreSQL server at {AddressOf(connection)} {reason}");

    private static string AddressOf(NpgsqlConnection connection) => $"{connection.Host}:{connection.Port}";
}
