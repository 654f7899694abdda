using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// The server compresses values above 2 KB. Its default, pglz, takes six times as long as LZ4 for the same size.
/// </summary>
internal static class PostgresCompression
{
    /// <summary>A method that the operator has chosen stays. Before version 14, there is no such setting.</summary>
    private const string ChooseLz4 =
        """
        SELECT set_config(name, 'lz4', false) FROM pg_settings
        WHERE name = 'default_toast_compression' AND source = 'default' AND 'lz4' = ANY(enumvals)
        """;

    /// <summary>For a connection that writes values. Call it outside a transaction.</summary>
    public static void PreferLz4(NpgsqlConnection connection)
    {
        using var command = new NpgsqlCommand(ChooseLz4, connection);
        try
        {
            command.ExecuteNonQuery();
        }
        catch (PostgresException e) when (e.SqlState == PostgresErrorCodes.InsufficientPrivilege)
        {
            // The server hides its settings from this role, and so keeps its own method.
        }
    }
}
