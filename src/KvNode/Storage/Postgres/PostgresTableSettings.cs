namespace KvNode.Storage.Postgres;

/// <param name="ConnectionString">In Npgsql's syntax.</param>
/// <param name="Schema">The schema of the node's tables; created if it is missing.</param>
public sealed record PostgresTableSettings(string ConnectionString, string Schema)
{
    /// <summary>Admits the connections that write; null for a table that no node owns.</summary>
    internal PostgresLock? Lock { get; init; }

    /// <summary>Checks the server of each connection; null for a table that no node owns.</summary>
    internal PostgresPrimary? Primary { get; init; }

    /// <summary>Whether the connections may go to a primary that is read-only.</summary>
    internal bool OnlyReads { get; init; }
}
