using KvNode.Storage.Stores;
using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>The database's copy of a node's history: a row of <c>meta</c>, so that every dump has it.</summary>
internal sealed class PostgresHistory(PostgresLock schema) : ITableHistory, IDisposable
{
    /// <summary>Null until the first save. A starting node reads the copy before it may take the schema.</summary>
    private volatile PostgresLink? _link;

    public string? Load()
    {
        if (_link is { } link)
            return link.Run(Read);
        using var session = new PostgresSession(schema.Settings);
        return PostgresFailure.Wrap(session.Place, () => HasMeta(session) ? Read(session) : null);
    }

    public bool TryReplace(string? expected, string history) =>
        (_link ??= new PostgresLink(schema.Settings with { Lock = schema })).Commit(session =>
        {
            var value = new NpgsqlParameter { Value = history };
            using var command = expected is null
                ? session.Command("INSERT INTO meta VALUES ('history', $1) ON CONFLICT (name) DO NOTHING", value)
                : session.Command(
                    "UPDATE meta SET value = $1 WHERE name = 'history' AND value = $2",
                    value, new NpgsqlParameter { Value = expected });
            return command.ExecuteNonQuery() == 1;
        });

    public void Dispose() => _link?.Dispose();

    /// <summary>Opening the entry table explains what is wrong with a schema that has only some of these.</summary>
    private static bool HasMeta(PostgresSession session) => session.Text(
        "SELECT COUNT(*) FROM pg_tables WHERE schemaname = current_schema() AND tablename IN ('entry', 'mark', 'meta')")
        == "3";

    private static string? Read(PostgresSession session) =>
        session.Text("SELECT value FROM meta WHERE name = 'history'");
}
