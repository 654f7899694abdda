using KvMessages.Wire;
using KvNode.Storage.Tables;
using KvNode.Storage.Trees;
using Npgsql;
using static KvNode.Storage.Postgres.PostgresSession;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Lists expired entries without their values. Of a large row the server sends only the start. The checksum covers the
/// whole row, so that start is instead compared with the columns that repeat its version and its expiry.
/// </summary>
internal static class PostgresExpiries
{
    /// <summary>In bytes. The server keeps about this much in the row itself, so it is read anyway.</summary>
    private const int SmallRow = 2048;

    private static readonly string Select =
        $"""
        SELECT key, version,
            CASE WHEN octet_length(stored) <= {SmallRow} THEN stored
                ELSE substring(stored FROM 1 FOR {EntryCodec.MaxHeaderSize}) END,
            checksum, expires, octet_length(stored) <= {SmallRow}
        FROM entry WHERE expires <= $1 AND (expires, key) > ($2, $3) ORDER BY expires, key LIMIT $4
        """;

    /// <inheritdoc cref="IEntryReader.ListExpired"/>
    public static List<Entry> Read(
        PostgresSession session, Entry? after, long now, int limit, Action<Key, Exception> onSkipped)
    {
        var page = new List<Entry>();
        var (expires, key) = (after?.ExpiresAt ?? long.MinValue, after?.Key.Utf8 ?? default);
        // Further queries make up for damaged rows, since a short page means the end.
        for (var hasMore = true; hasMore && page.Count < limit;)
        {
            var left = limit - page.Count;
            using var command = session.Command(Select, Value(now), Value(expires), Value(key), Value(left));
            using var rows = command.ExecuteReader();
            for (; rows.Read(); left--)
            {
                (expires, key) = (rows.GetInt64(4), rows.GetFieldValue<byte[]>(0));
                try
                {
                    page.Add(EntryOf(rows, session.Place));
                }
                catch (EntryDamagedException e)
                {
                    onSkipped(e.Key ?? DigestIndex.FirstKey, e);
                }
            }

            hasMore = left == 0;
        }

        return page;
    }

    private static Entry EntryOf(NpgsqlDataReader rows, string place) => rows.GetBoolean(5)
        ? PostgresEntryReader.EntryOf(rows, place).WithoutValue()
        : EntryRow.ReadHeader(
            place, EntryRow.ReadKey(place, rows.GetFieldValue<byte[]>(0)), rows.GetInt64(1), rows.GetInt64(4),
            rows.GetFieldValue<byte[]>(2));
}
