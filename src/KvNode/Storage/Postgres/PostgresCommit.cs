using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// A transaction whose loss the node would notice, because it raises the serial of <see cref="Tables.CommitSerials"/>:
/// the row 'syncs' of <c>meta</c>. So it always writes, and the server confirms it only once all earlier commits are
/// durable, including those that have timed out.
/// </summary>
/// <remarks>After a failure, close the session, which ends the transaction.</remarks>
internal sealed class PostgresCommit(PostgresSession session, PostgresPrimary? primary)
{
    private readonly NpgsqlTransaction _transaction = session.Begin();
    private long _serial;

    /// <summary>Does all but commit. The serial comes last, so that slow work holds up no other transaction.</summary>
    /// <exception cref="TableStoppedException">The database has lost commits.</exception>
    public T Prepare<T>(Func<PostgresSession, T> work)
    {
        var result = work(session);
        using var read = session.Command("SELECT value::bigint FROM meta WHERE name = 'syncs' FOR UPDATE");
        var stored = (long?)read.ExecuteScalar() ?? 0;
        _serial = primary?.Issue(session, stored) ?? stored + 1;
        using var raise = session.Command(
            "UPDATE meta SET value = $1 WHERE name = 'syncs'", PostgresSession.Value(_serial));
        raise.ExecuteNonQuery();
        return result;
    }

    /// <exception cref="EntryTableException">The node has gone on to a server that may lack this commit.</exception>
    public void Complete()
    {
        using (_transaction)
            _transaction.Commit();
        primary?.Confirm(session, _serial);
    }
}
