using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// The last event that the node has written or read. A crash or a failover loses only the end of the server's log, so a
/// server that has this event has all earlier ones.
/// </summary>
/// <param name="Query">Tells whether the journal <c>$1</c> reaches the event <c>$2</c>.</param>
internal sealed record PostgresJournalEnd(string Query, string Journal, long SequenceNr)
{
    public bool IsIn(NpgsqlConnection connection)
    {
        using var command = Command(Query, connection);
        return (bool)command.ExecuteScalar()!;
    }

    public NpgsqlCommand Command(string sql, NpgsqlConnection connection) => new(sql, connection)
    {
        Parameters = { new NpgsqlParameter { Value = Journal }, PostgresSession.Value(SequenceNr) },
    };
}
