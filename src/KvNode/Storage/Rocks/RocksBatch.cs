using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Changes that are written atomically. Adding one reads its column family's native handle, so a batch keeps the
/// database open until it is disposed. The batch copies keys and values.
/// </summary>
/// <exception cref="EntryTableException">The database is closed.</exception>
internal sealed class RocksBatch(RocksDatabase database) : IDisposable
{
    private readonly RocksHandles _handles = database.Enter();
    private readonly WriteBatch _batch = new();

    public int Bytes => _batch.AsSpan().Length;

    public void Put(RocksFamily family, ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) =>
        _batch.Put(key, value, _handles[family]);

    public void Delete(RocksFamily family, ReadOnlySpan<byte> key) => _batch.Delete(key, _handles[family]);

    /// <summary>For a key written once. The marker vanishes with its row, mostly before either is in a file.</summary>
    public void SingleDelete(RocksFamily family, byte[] key) => Native.Instance.rocksdb_writebatch_singledelete_cf(
        _batch.Handle, _handles[family].Handle, key, (nuint)key.Length);

    /// <summary>Writes the changes, and empties the batch. They are durable after the next flush.</summary>
    /// <exception cref="EntryTableException">Nothing was written.</exception>
    public void Write()
    {
        database.Write(_batch);
        _batch.Clear();
    }

    public void Dispose()
    {
        _batch.Dispose();
        database.Leave();
    }
}
