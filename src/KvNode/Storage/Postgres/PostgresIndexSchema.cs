using KvNode.Storage.Trees;
using Npgsql;

namespace KvNode.Storage.Postgres;

/// <summary>
/// The tables of <see cref="PostgresDigests"/>. A digest's <c>place</c> is the key's hash (big-endian), then the key.
/// The row 'index' of <c>meta</c> is the build's next key in hex, and empty once the index is complete. The row
/// 'index-stale' says that the journal has lost events since the index was last discarded.
/// </summary>
internal static class PostgresIndexSchema
{
    private static readonly string[] Empty =
        ["TRUNCATE entry_branch, entry_stamp", "DELETE FROM meta WHERE name = 'index'"];

    /// <summary>Creates the tables if either is missing.</summary>
    /// <returns>False if the role may not do that.</returns>
    public static bool TryCreate(PostgresSession session)
    {
        if (session.Text("SELECT num_nulls(to_regclass('entry_stamp'), to_regclass('entry_branch'))") == "0")
            return true;
        try
        {
            using var transaction = session.Begin();
            session.Execute(Table("entry_stamp", "place BYTEA", DigestRow.Size));
            session.Execute(Table("entry_branch", "number INTEGER", TreeBranch.Size));
            Array.ForEach(Empty, session.Execute);
            transaction.Commit();
            return true;
        }
        catch (PostgresException e) when (e.SqlState == PostgresErrorCodes.InsufficientPrivilege)
        {
            return false;
        }
    }

    /// <summary>Discards the index, so that it is built anew.</summary>
    public static void Reset(PostgresTableSettings settings)
    {
        using var link = new PostgresLink(settings);
        link.Commit(Empty);
    }

    /// <summary>
    /// Marks the index as stale if the server has lost events. Call it on the connection that writes rows or digests,
    /// once the state has handed them over and before they are committed: no crash then keeps them without the mark.
    /// </summary>
    public static void MarkIfJournalLost(PostgresSession session, PostgresJournalLoss? loss)
    {
        if (loss?.HasLostEvents(session.Connection) == true)
            session.Execute("INSERT INTO meta VALUES ('index-stale', '') ON CONFLICT (name) DO NOTHING");
    }

    /// <summary>Discards an index that is marked as stale, so that it is built anew.</summary>
    public static void ResetIfStale(PostgresLink link, PostgresJournalLoss? loss)
    {
        if (link.Run(static db => db.Text("SELECT value FROM meta WHERE name = 'index-stale'")) is null)
            return;
        link.Commit(session =>
        {
            Array.ForEach(Empty, session.Execute);
            session.Execute("DELETE FROM meta WHERE name = 'index-stale'");
            MarkIfJournalLost(session, loss);
            return true;
        });
    }

    /// <summary>An update that finds room in its row's page leaves the index alone, which halves its cost.</summary>
    private static string Table(string name, string key, int size) =>
        $"""
        CREATE TABLE IF NOT EXISTS {name} ({key} PRIMARY KEY, stored BYTEA NOT NULL CHECK (length(stored) = {size}))
        WITH (fillfactor = 65)
        """;
}
