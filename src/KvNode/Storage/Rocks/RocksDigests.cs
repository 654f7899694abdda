using KvMessages.Repair;
using KvNode.Storage.Trees;

namespace KvNode.Storage.Rocks;

/// <summary>Keeps a state's index in a column family, which is flushed atomically with the entries.</summary>
internal sealed class RocksDigests(RocksDatabase database, RocksDigestQueue queue) : IDigestStore
{
    /// <summary>The kind of the digests' <see cref="IndexRows"/>.</summary>
    public const char Kind = 's';

    /// <summary>Its value is the next key to scan, or empty once the index is complete.</summary>
    private static readonly byte[] PositionKey = "p"u8.ToArray();

    private readonly IndexRows _branches = new(database, 'b');
    private readonly IndexRows _digests = new(database, Kind);
    private readonly byte[] _key = new byte[IndexRows.PrefixSize + Key.MaxStoredBytes];
    private DigestLookup? _lookup;

    /// <summary>Small, because the journal's writes wait while a batch is written.</summary>
    public int BatchSize => 512;

    public bool NeedsJournalSync => false;

    public void Enqueue(IReadOnlyList<Entry> entries)
    {
        // The table has queued them in the batch that holds the entries.
    }

    public void Drain(Action<ArraySegment<EntryStamp>> fold) => queue.Drain(fold, BatchSize);

    public Key? ReadPosition()
    {
        byte[]? row = null;
        database.ReadIndex(handles => row = handles.Db.Get(PositionKey, handles[RocksFamily.Index]));
        return row switch
        {
            null => DigestIndex.FirstKey,
            [] => null,
            _ => Key.FromUtf8(row),
        };
    }

    public void WritePosition(Key? next)
    {
        using var batch = new RocksBatch(database);
        batch.Put(RocksFamily.Index, PositionKey, next?.Utf8.ToArray() ?? []);
        batch.Write();
    }

    public IReadOnlyList<TreeBranch> ReadBranches()
    {
        var branches = new List<TreeBranch>();
        _branches.Scan(0, ulong.MaxValue, (number, _, row) =>
        {
            branches.Add(new TreeBranch((int)number, row.ToArray()));
            return true;
        });
        return branches;
    }

    public EntryStamp[] Find(IReadOnlyList<EntryStamp> digests) =>
        (_lookup ??= new DigestLookup(database, _digests)).Find(digests);

    public void Write(IReadOnlyList<EntryStamp> digests, IReadOnlyList<TreeBranch> branches)
    {
        using var batch = new RocksBatch(database);
        foreach (var branch in branches)
            batch.Put(RocksFamily.Index, _branches.KeyOf((ulong)branch.Number), branch.Row);
        Span<byte> row = stackalloc byte[DigestRow.Size];
        foreach (var digest in digests)
        {
            DigestRow.Write(digest, row);
            if (digest.Version == Version.None)
                batch.Delete(RocksFamily.Index, KeyOf(digest.Key));
            else
                batch.Put(RocksFamily.Index, KeyOf(digest.Key), row);
        }

        batch.Write();
    }

    public IReadOnlyList<EntryStamp> List(DigestRange range, int limit)
    {
        var page = new List<EntryStamp>();
        _digests.Scan(range.First, range.Last, (_, utf8, row) =>
        {
            var key = Key.FromUtf8(utf8);
            if (range.Contains(key))
                page.Add(DigestRow.Read(key, row));
            return page.Count < limit;
        });
        return page;
    }

    private ReadOnlySpan<byte> KeyOf(Key key) => _digests.KeyOf(key.Hash, key, _key);
}
