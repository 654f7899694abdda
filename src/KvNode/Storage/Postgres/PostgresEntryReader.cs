using KvNode.Storage.Tables;
using Npgsql;
using NpgsqlTypes;
using static KvNode.Storage.Postgres.PostgresSession;

namespace KvNode.Storage.Postgres;

internal sealed class PostgresEntryReader : IEntryReader
{
    internal const string Columns = "key, version, stored, checksum";

    private readonly PostgresLink _link;

    /// <exception cref="EntryTableException">The database cannot be reached, or refuses the user.</exception>
    public PostgresEntryReader(PostgresTableSettings settings)
    {
        // Reading needs no lock.
        _link = new PostgresLink(settings with { Lock = null, OnlyReads = true });
        _link.Open();
    }

    public void Find(IReadOnlyList<Key> keys, Entry?[] found) => _link.Run(session =>
    {
        var keysAsked = new byte[keys.Count][];
        for (var i = 0; i < keys.Count; i++)
            keysAsked[i] = keys[i].Utf8.ToArray();
        var entries = new Dictionary<Key, Entry>(keys.Count);
        using (var command = keysAsked.Length == 1
            ? session.Command($"SELECT {Columns} FROM entry WHERE key = $1", Value(keysAsked[0].AsMemory()))
            : session.Command(
                $"SELECT {Columns} FROM entry WHERE key = ANY($1)", Column(keysAsked, NpgsqlDbType.Bytea)))
        using (var rows = command.ExecuteReader())
        {
            while (rows.Read())
            {
                var entry = EntryOf(rows, session.Place);
                entries[entry.Key] = entry;
            }
        }

        for (var i = 0; i < keys.Count; i++)
            found[i] = entries.GetValueOrDefault(keys[i]);
        return true;
    });

    public IEntryCursor Scan(Key from, Key? to) => new PostgresEntryCursor(_link, from, to);

    public IReadOnlyList<Entry> Expired(Entry? after, long now, int limit) =>
        ListExpired(after, now, limit, static (_, _) => { });

    public IReadOnlyList<Entry> ListExpired(Entry? after, long now, int limit, Action<Key, Exception> onSkipped) =>
        _link.Run(session => PostgresExpiries.Read(session, after, now, limit, onSkipped));

    public void Dispose() => _link.Dispose();

    /// <param name="rows">Positioned on a row with the <see cref="Columns"/>.</param>
    /// <param name="place">The table's location, for error messages.</param>
    /// <exception cref="EntryDamagedException">The row is not what was written.</exception>
    internal static Entry EntryOf(NpgsqlDataReader rows, string place) => EntryRow.Read(
        place,
        EntryRow.ReadKey(place, rows.GetFieldValue<byte[]>(0)),
        rows.GetInt64(1),
        rows.GetFieldValue<byte[]>(2),
        rows.GetInt64(3));
}
