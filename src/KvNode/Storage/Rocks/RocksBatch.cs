using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Changes that are written atomically. Adding one reads its column family's native handle, so a batch keeps the
/// database open until it is disposed. The batch copies keys and values.
/// </summary>
/// <exception cref="EntryTableException">The database is closed.</exception>
internal sealed class RocksBatch(RocksDatabase database) : IDisposable
{
    /// <summary>In bytes: the largest group with the default settings. A larger batch is not used again.</summary>
    private const int MaxKept = 4 << 20;

    private readonly RocksHandles _handles = database.Enter();

    /// <summary>A new one would grow in steps, and copy its values at each.</summary>
    private readonly WriteBatch _batch = database.SwapSpareBatch(null) ?? new();

    private int _mostBytes;

    public int Bytes => _batch.AsSpan().Length;

    public void Put(RocksFamily family, ReadOnlySpan<byte> key, ReadOnlySpan<byte> value) =>
        _batch.Put(key, value, _handles[family]);

    /// <summary>Saves the caller a copy, in which to join the two parts of the value.</summary>
    public void Put(
        RocksFamily family, ReadOnlyMemory<byte> key, ReadOnlyMemory<byte> head, ReadOnlyMemory<byte> rest) =>
        _batch.PutVector([key], [head, rest], _handles[family]);

    public void Delete(RocksFamily family, ReadOnlySpan<byte> key) => _batch.Delete(key, _handles[family]);

    /// <summary>For a key written once. The marker vanishes with its row, mostly before either is in a file.</summary>
    public void SingleDelete(RocksFamily family, byte[] key) => Native.Instance.rocksdb_writebatch_singledelete_cf(
        _batch.Handle, _handles[family].Handle, key, (nuint)key.Length);

    /// <summary>Writes the changes, and empties the batch. They are durable after the next flush.</summary>
    /// <exception cref="EntryTableException">Nothing was written.</exception>
    public void Write()
    {
        database.Write(_batch);
        Clear();
    }

    public void Dispose()
    {
        Clear();
        (_mostBytes <= MaxKept ? database.SwapSpareBatch(_batch) : _batch)?.Dispose();
        database.Leave();
    }

    private void Clear()
    {
        _mostBytes = Math.Max(_mostBytes, Bytes);
        _batch.Clear();
    }
}
