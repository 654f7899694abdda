using System.Runtime.CompilerServices;
using KvMessages.Wire;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Reads entries without their values. RocksDB reads a blob only whole, so each write of a large row also stores the
/// row's <i>header</i>: the generation of the <see cref="HeaderSeal"/>, then the entry's stored form without its value.
/// </summary>
/// <remarks>
/// A small write leaves the key's header behind, since it does not know of it. So a header counts only while the row is
/// a blob, and a purge removes it. Headers lie in the family of the <see cref="ExpiryIndex"/>, above all times.
/// </remarks>
/// <param name="writing">The table's lock for writes; null if it is read-only.</param>
internal sealed class RowHeaders(RocksDatabase database, HeaderSeal seal, Lock? writing)
{
    private const byte Prefix = 0x80;

    private static readonly ReadOptions Plain = new();

    /// <summary>Keeps the key's header up to date. Call it for each entry that a batch writes or purges.</summary>
    public void Add(RocksBatch batch, Entry entry)
    {
        if (IsLarge(entry))
            Put(batch, entry);
        else if (entry.IsPurge && seal.IsInUse && MayExist(entry.Key))
            batch.Delete(RocksFamily.Expiry, RowOf(entry.Key));
    }

    /// <summary>
    /// Looks up an entry without its value. If the key is written meanwhile, the result may be any of its former
    /// entries. A large row without a header, as from an earlier release or a snapshot, is read once and then gets one.
    /// </summary>
    /// <exception cref="EntryTableException">The row cannot be read.</exception>
    public Entry? Find(Key key)
    {
        if (HeaderOf(key) is { } header)
            return FindUnlessBlob(key, header);
        if (FindWhole(key) is not { } entry)
            return null;
        if (IsLarge(entry))
            AddMissing(entry);
        return entry.WithoutValue();
    }

    /// <summary>
    /// Returns the entry of a row that an iterator has shown as a blob, or a later entry of its key. A row without a
    /// header comes with its value, so that the caller can limit how much it reads. Nothing is written, since scans
    /// must work on a full disk.
    /// </summary>
    /// <returns>Null if the key has been purged since.</returns>
    /// <exception cref="EntryTableException">The row cannot be read.</exception>
    public Entry? OfBlob(Key key)
    {
        byte[]? header;
        try
        {
            header = HeaderOf(key);
        }
        catch (TableDamagedException)
        {
            // The row may be whole. The sweep reports damage in the headers' family when it meets it.
            header = null;
        }

        return header is null ? FindWhole(key) : RocksRow.Read(database.Place, key, header);
    }

    /// <summary>An iterator with these options shows a blob as an empty value, which no row has.</summary>
    public static ReadOptions LeaveBlobsUnread(ReadOptions options)
    {
        Native.Instance.rocksdb_readoptions_set_allow_unprepared_value(options.Handle, 1);
        return options;
    }

    private static bool IsLarge(Entry entry) => EntryCodec.SizeOf(entry) >= RocksOptions.BlobSize;

    private static byte[] RowOf(Key key) => [Prefix, .. key.Utf8.Span];

    private void Put(RocksBatch batch, Entry entry)
    {
        seal.IsInUse = true;
        byte[] header = [.. seal.Generation, .. EntryCodec.ToBytes(entry.WithoutValue())];
        batch.Put(RocksFamily.Expiry, RowOf(entry.Key), header);
    }

    private Entry? FindWhole(Key key) => database.Get(RocksFamily.Entries, key.Utf8.Span) is { } stored
        ? RocksRow.Read(database.Place, key, stored)
        : null;

    private byte[]? HeaderOf(Key key) =>
        seal.IsInUse && database.Get(RocksFamily.Expiry, RowOf(key)) is { } row
        && row.AsSpan().StartsWith(seal.Generation)
            ? row[HeaderSeal.GenerationSize..]
            : null;

    private void AddMissing(Entry entry)
    {
        if (writing is null)
            return;
        lock (writing)
        {
            // A large row that was written since the entry was read has brought its own.
            if (HeaderOf(entry.Key) is not null)
                return;
            using var batch = new RocksBatch(database);
            Put(batch, entry);
            batch.Write();
        }
    }

    /// <summary>Asks only what RocksDB has in memory, so a commit waits for no disk.</summary>
    private bool MayExist(Key key)
    {
        var row = RowOf(key);
        var handles = database.Enter();
        try
        {
            // Without a place for its last result, RocksDB allocates no value.
            return Native.Instance.rocksdb_key_may_exist_cf(
                handles.Db.Handle, Plain.Handle, handles[RocksFamily.Expiry].Handle, row, (nuint)row.Length, 0, out _,
                0, 0, out Unsafe.NullRef<byte>()) != 0;
        }
        finally
        {
            database.Leave();
        }
    }

    /// <summary>Only an iterator can leave a blob unread.</summary>
    private Entry? FindUnlessBlob(Key key, byte[] header)
    {
        var options = LeaveBlobsUnread(new ReadOptions().SetFillCache(false))
            .SetIterateUpperBound([.. key.Utf8.Span, 0]);
        var handles = database.Enter();
        try
        {
            using var rows = handles.Db.NewIterator(handles[RocksFamily.Entries], options);
            if (!rows.Seek(key.Utf8.Span).Valid())
            {
                Native.Instance.rocksdb_iter_get_error(rows.Handle);
                return null;
            }

            var row = rows.GetValueSpan();
            var start = row.IsEmpty ? header : row[..Math.Min(row.Length, EntryCodec.MaxHeaderSize)].ToArray();
            return RocksRow.Read(database.Place, key, start).WithoutValue();
        }
        catch (RocksDbException e)
        {
            throw RocksFailure.Of(database.Place, e);
        }
        finally
        {
            GC.KeepAlive(options);
            database.Leave();
        }
    }
}
