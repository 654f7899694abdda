using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// An advisory lock that a node holds on its schema while it runs. Two nodes on one schema would each trim events that
/// only the other has read. The server releases the lock when the connection ends, even after a crash.
/// </summary>
internal sealed class PostgresLock : IDisposable
{
    /// <summary>Seconds by which the <see cref="NpgsqlCommand"/> timeout exceeds the server's lock timeout.</summary>
    private const int Spare = 5;

    private readonly PostgresSession _session;

    /// <param name="id">The id of the schema's entry table.</param>
    /// <param name="patience">How long to wait for the lock: the server needs time to notice a dead holder.</param>
    /// <exception cref="EntryTableException">Another node holds the lock.</exception>
    public PostgresLock(PostgresTableSettings settings, string id, TimeSpan patience)
    {
        _session = new PostgresSession(settings);
        try
        {
            PostgresFailure.Wrap(_session.Place, () => Take(id, patience));
        }
        catch (EntryTableException e)
            when (e.InnerException is PostgresException { SqlState: PostgresErrorCodes.LockNotAvailable })
        {
            _session.Dispose();
            throw new EntryTableException(
                $"another node uses {_session.Place}: give each node a schema of its own (kv.storage.postgres.schema)",
                e);
        }
        catch
        {
            _session.Dispose();
            throw;
        }
    }

    public void Dispose() => _session.Dispose();

    private bool Take(string id, TimeSpan patience)
    {
        _session.Execute($"SET lock_timeout = {(long)patience.TotalMilliseconds}");
        using var command = _session.Command(
            "SELECT pg_advisory_lock(hashtextextended($1, 0))", new NpgsqlParameter { Value = $"akka-kv {id}" });
        command.CommandTimeout = (int)patience.TotalSeconds + Spare;
        command.ExecuteNonQuery();
        return true;
    }
}
