using KvMessages.Wire;
using Npgsql;
using NpgsqlTypes;
using static KvNode.Storage.Postgres.PostgresSession;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Writes with asynchronous commits. A server crash loses at most the commits since the last <see cref="Sync"/>, whose
/// entries the journal still has. So a writer never reconnects: the whole flush must be repeated.
/// </summary>
internal sealed class PostgresEntryWriter : IEntryWriter
{
    private const string Insert =
        """
        INSERT INTO entry AS standing (key, version, expires, stored, checksum)
        SELECT * FROM unnest($1, $2, $3, $4, $5)
        ON CONFLICT (key) DO UPDATE SET version = excluded.version, expires = excluded.expires,
            stored = excluded.stored, checksum = excluded.checksum
        """;

    /// <summary>Selects the rows that were kept although they differ from the given entries.</summary>
    private const string SelectKept =
        $"""
        SELECT {PostgresEntryReader.Columns}, i
        FROM entry JOIN unnest($1, $2, $3, $4) WITH ORDINALITY AS given (k, v, s, c, i) ON key = k
        WHERE version >= v AND (version, stored, checksum) IS DISTINCT FROM (v, s, c)
        """;

    /// <summary>
    /// Also lets a tombstone, whose flags have the lowest bit set, replace a value of its version. A row that is longer
    /// than any tombstone is a value, so a sweep does not load it for <see cref="SelectKept"/>.
    /// </summary>
    private static readonly string InsertNewer =
        $"""
        {Insert}
        WHERE excluded.version > standing.version OR (excluded.version = standing.version
            AND get_byte(excluded.stored, {sizeof(ulong)}) & 1 = 1
            AND octet_length(standing.stored) > {EntryCodec.MaxTombstoneSize})
        """;

    private readonly PostgresSession _session;
    private readonly PostgresPrimary? _primary;
    private readonly Action<TableSize> _publish;

    /// <summary>The server's <c>synchronous_commit</c> level for durable commits; it may include standbys.</summary>
    private readonly string _durable;

    /// <param name="publish">Gets the table's size after each sync.</param>
    public PostgresEntryWriter(PostgresTableSettings settings, Action<TableSize> publish)
    {
        _publish = publish;
        _primary = settings.Primary;
        _session = ToWrite(settings);
        try
        {
            _durable = PostgresFailure.Wrap(_session.Place, () =>
            {
                var level = _session.Text("SHOW synchronous_commit")!;
                _session.Execute("SET synchronous_commit = off");
                PostgresCompression.PreferLz4(_session.Connection);
                PostgresIndexSchema.MarkIfJournalLost(_session, settings.Lock?.JournalLoss);
                return level;
            });
        }
        catch
        {
            _session.Dispose();
            throw;
        }
    }

    public void Mark(IReadOnlyList<FlushMark> checkpoints) => InTransaction(() =>
    {
        using var command = _session.Command(
            """
            INSERT INTO mark SELECT * FROM unnest($1, $2, $3)
            ON CONFLICT (partition) DO UPDATE SET sequence_nr = excluded.sequence_nr, ceiling = excluded.ceiling
            """,
            Column([.. checkpoints.Select(checkpoint => checkpoint.Partition)], NpgsqlDbType.Integer),
            Column([.. checkpoints.Select(checkpoint => checkpoint.SequenceNr)], NpgsqlDbType.Bigint),
            Column([.. checkpoints.Select(checkpoint => (long)checkpoint.Ceiling.Value)], NpgsqlDbType.Bigint));
        command.ExecuteNonQuery();
    });

    public void Merge(IReadOnlyList<Entry> entries) => InTransaction(() =>
    {
        var rows = new PostgresColumns(entries);
        var written = Write(InsertNewer, rows);
        if (written < entries.Count && FindWinners(entries, rows) is { Count: > 0 } winners)
            Write(Insert, new PostgresColumns(winners));
    });

    public void Purge(IReadOnlyList<Key> keys) => InTransaction(() =>
    {
        using var command = _session.Command(
            "DELETE FROM entry WHERE key = ANY($1)",
            Column([.. keys.Select(key => key.Utf8.ToArray())], NpgsqlDbType.Bytea));
        command.ExecuteNonQuery();
    });

    /// <summary>Makes one synchronous commit. The server has one log, so this syncs all earlier commits too.</summary>
    public void Sync() => PostgresFailure.Wrap(_session.Place, () =>
    {
        var commit = new PostgresCommit(_session, _primary);
        commit.Prepare(session => session.Text($"SET LOCAL synchronous_commit = {_durable}"));
        commit.Complete();
        _publish(PostgresSchema.Measure(_session));
        return true;
    });

    public void Dispose() => _session.Dispose();

    /// <summary>
    /// COMMIT is sent only once the statements are answered, so a statement that arrives after its timeout is rolled
    /// back. If the COMMIT is late, its rows stay locked, and the repeated flush, which writes the same rows, waits.
    /// </summary>
    private void InTransaction(Action write) => PostgresFailure.Wrap(_session.Place, () =>
    {
        using var transaction = _session.Begin();
        write();
        transaction.Commit();
        return true;
    });

    private int Write(string sql, PostgresColumns rows)
    {
        using var command = _session.Command(sql, rows.Keys, rows.Versions, rows.Expiries, rows.Stored, rows.Checksums);
        return command.ExecuteNonQuery();
    }

    /// <summary>
    /// Finds the entries that win without a higher version: by the tie-break, or because the stored row is damaged.
    /// </summary>
    private List<Entry> FindWinners(IReadOnlyList<Entry> entries, PostgresColumns given)
    {
        var winners = new List<Entry>();
        using var command = _session.Command(
            SelectKept, given.Keys, given.Versions, given.Stored, given.Checksums);
        using var rows = command.ExecuteReader();
        while (rows.Read())
        {
            var entry = entries[(int)rows.GetInt64(4) - 1];
            if (entry.Supersedes(UndamagedOf(rows)))
                winners.Add(entry);
        }

        return winners;
    }

    private Entry? UndamagedOf(NpgsqlDataReader rows)
    {
        try
        {
            return PostgresEntryReader.EntryOf(rows, _session.Place);
        }
        catch (EntryDamagedException)
        {
            return null;
        }
    }
}
