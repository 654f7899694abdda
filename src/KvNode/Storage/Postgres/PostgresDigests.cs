using System.Buffers.Binary;
using KvMessages.Repair;
using KvNode.Storage.Tables;
using KvNode.Storage.Trees;
using Npgsql;
using NpgsqlTypes;
using static KvNode.Storage.Postgres.PostgresSession;

namespace KvNode.Storage.Postgres;

/// <summary>
/// Keeps a state's index in the tables of <see cref="PostgresIndexSchema"/>. They may be ahead of the entry table or
/// behind it, by events that a start replays. If the server has lost events, the next write of either marks the index
/// as stale, and the next start builds it anew.
/// </summary>
/// <param name="loss">Null for a table that no node owns.</param>
internal sealed class PostgresDigests(PostgresLink link, PostgresJournalLoss? loss) : IDigestStore
{
    private const string Replace =
        """
        WITH removed AS (DELETE FROM entry_stamp WHERE place = ANY($1)),
            written AS (INSERT INTO entry_stamp SELECT * FROM unnest($2, $3)
                ON CONFLICT (place) DO UPDATE SET stored = excluded.stored)
        INSERT INTO entry_branch SELECT * FROM unnest($4, $5)
        ON CONFLICT (number) DO UPDATE SET stored = excluded.stored
        """;

    private readonly DigestQueue _queue = new();
    private bool _isChecked;

    public int BatchSize => 2_000;

    /// <summary>A journal in the same database needs no sync: its events precede their digests in one log.</summary>
    public bool NeedsJournalSync => loss is not { SeesJournal: true };

    /// <summary>Tunes the planner of a new connection for the index's statements.</summary>
    public static void Prepare(PostgresSession session)
    {
        // The planner would scan a table of middling size for each batch, at three times the cost of its lookups.
        session.Execute("SET enable_seqscan = off");
        session.Execute("SET enable_bitmapscan = off");
        // Version 11 lacks this setting, and decides by itself whether to plan each batch anew.
        if (session.Connection.PostgreSqlVersion.Major >= 12)
            session.Execute("SET plan_cache_mode = force_generic_plan");
        // Scans that have no alternative now look costly enough to be compiled.
        session.Execute("SET jit = off");
    }

    public void Enqueue(IReadOnlyList<Entry> entries) => _queue.Enqueue(entries);

    public void Drain(Action<ArraySegment<EntryStamp>> fold) => _queue.Drain(fold, BatchSize);

    public Key? ReadPosition() =>
        Link().Run(static db => db.Text("SELECT value FROM meta WHERE name = 'index'")) switch
        {
            null => DigestIndex.FirstKey,
            "" => null,
            var hex => Key.FromUtf8(Convert.FromHexString(hex)),
        };

    public void WritePosition(Key? next) => Commit(
        "INSERT INTO meta VALUES ('index', encode($1, 'hex')) ON CONFLICT (name) DO UPDATE SET value = excluded.value",
        Value(next?.Utf8 ?? default));

    /// <remarks>It commits, because no fold repeats a failed write that turns out to have landed.</remarks>
    public IReadOnlyList<TreeBranch> ReadBranches() => Link().Commit(static session =>
    {
        // Wait for the write of a lost connection, which may yet commit.
        session.Execute("LOCK TABLE entry_branch IN SHARE MODE");
        using var command = session.Command("SELECT number, stored FROM entry_branch");
        using var rows = command.ExecuteReader();
        var branches = new List<TreeBranch>();
        while (rows.Read())
            branches.Add(new TreeBranch(rows.GetInt32(0), rows.GetFieldValue<byte[]>(1)));
        return branches;
    });

    public EntryStamp[] Find(IReadOnlyList<EntryStamp> digests)
    {
        var found = Select("place = ANY($1)", PlacesOf(digests)).ToDictionary(digest => digest.Key);
        return [.. digests.Select(digest => found.GetValueOrDefault(digest.Key, DigestRow.Absent(digest.Key)))];
    }

    public void Write(IReadOnlyList<EntryStamp> digests, IReadOnlyList<TreeBranch> branches)
    {
        var present = digests.Where(digest => digest.Version != Version.None).ToList();
        Commit(
            Replace,
            PlacesOf(digests.Where(digest => digest.Version == Version.None)),
            PlacesOf(present),
            Column([.. present.Select(RowOf)], NpgsqlDbType.Bytea),
            Column([.. branches.Select(branch => branch.Number)], NpgsqlDbType.Integer),
            Column([.. branches.Select(branch => branch.Row)], NpgsqlDbType.Bytea));
    }

    /// <remarks>No key begins with the byte 0xFF, not even a hidden one, so that sorts after them all.</remarks>
    public IReadOnlyList<EntryStamp> List(DigestRange range, int limit) => Select(
        "place > $1 AND place < $2 ORDER BY place LIMIT $3",
        Value(PlaceOf(range.First, range.After is { } after ? after.Utf8.Span : [])),
        Value(PlaceOf(range.Last, [0xFF])),
        Value(limit));

    /// <summary>Returns the link. Its first use discards the index if an earlier run has left it stale.</summary>
    private PostgresLink Link()
    {
        if (!_isChecked)
            PostgresIndexSchema.ResetIfStale(link, loss);
        _isChecked = true;
        return link;
    }

    private List<EntryStamp> Select(string where, params NpgsqlParameter[] parameters) => Link().Run(session =>
    {
        using var command = session.Command(
            $"SELECT place, stored FROM entry_stamp WHERE {where}", Copies(parameters));
        using var rows = command.ExecuteReader();
        var digests = new List<EntryStamp>();
        while (rows.Read())
        {
            var key = EntryRow.ReadKey(session.Place, rows.GetFieldValue<byte[]>(0).AsSpan(sizeof(ulong)));
            digests.Add(DigestRow.Read(key, rows.GetFieldValue<byte[]>(1)));
        }

        return digests;
    });

    private void Commit(string sql, params NpgsqlParameter[] parameters) => Link().Commit(session =>
    {
        PostgresIndexSchema.MarkIfJournalLost(session, loss);
        using var command = session.Command(sql, Copies(parameters));
        return command.ExecuteNonQuery();
    });

    /// <summary>A parameter serves one statement, and the link may run a second.</summary>
    private static NpgsqlParameter[] Copies(NpgsqlParameter[] parameters) =>
        Array.ConvertAll(parameters, static parameter => parameter.Clone());

    private static NpgsqlParameter PlacesOf(IEnumerable<EntryStamp> digests) =>
        Column([.. digests.Select(digest => PlaceOf(digest.Key.Hash, digest.Key.Utf8.Span))], NpgsqlDbType.Bytea);

    private static byte[] PlaceOf(ulong hash, ReadOnlySpan<byte> key)
    {
        var place = new byte[sizeof(ulong) + key.Length];
        BinaryPrimitives.WriteUInt64BigEndian(place, hash);
        key.CopyTo(place.AsSpan(sizeof(ulong)));
        return place;
    }

    private static byte[] RowOf(EntryStamp digest)
    {
        var row = new byte[DigestRow.Size];
        DigestRow.Write(digest, row);
        return row;
    }
}
