using System.Runtime.InteropServices;
using KvMessages.Repair;
using KvNode.Storage.Trees;
using RocksDbSharp;

namespace KvNode.Storage.Rocks;

/// <summary>
/// Looks up digests with RocksDB's batched MultiGet, in which neighbouring keys share the work on each file's filter
/// and index. The binding offers it only as a native call, so the arguments are in pinned arrays.
/// </summary>
internal sealed class DigestLookup(RocksDatabase database, IndexRows rows)
{
    private const int Batch = 64;

    private readonly ReadOptions _options = new();
    private readonly byte[] _bytes =
        GC.AllocateArray<byte>(Batch * (IndexRows.PrefixSize + Key.MaxStoredBytes), pinned: true);

    private readonly nint[] _values = GC.AllocateArray<nint>(Batch, pinned: true);
    private readonly nint[] _keys = new nint[Batch];
    private readonly nuint[] _lengths = new nuint[Batch];
    private readonly nint[] _errors = new nint[Batch];
    private readonly byte[] _row = new byte[DigestRow.Size];

    /// <inheritdoc cref="IDigestStore.Find"/>
    public EntryStamp[] Find(IReadOnlyList<EntryStamp> digests)
    {
        EntryStamp[] found = [.. digests];
        database.ReadIndex(handles =>
        {
            for (var start = 0; start < found.Length; start += Batch)
            {
                var batch = found.AsSpan(start, Math.Min(Batch, found.Length - start));
                Ask(handles, batch);
                TakeResults(batch);
            }
        });
        return found;
    }

    private void Ask(RocksHandles handles, ReadOnlySpan<EntryStamp> batch)
    {
        var offset = 0;
        for (var i = 0; i < batch.Length; i++)
        {
            var length = rows.KeyOf(batch[i].Key.Hash, batch[i].Key, _bytes.AsSpan(offset)).Length;
            _keys[i] = Marshal.UnsafeAddrOfPinnedArrayElement(_bytes, offset);
            _lengths[i] = (nuint)length;
            _values[i] = 0;
            _errors[i] = 0;
            offset += length;
        }

        // Keys with equal hashes may be in any order, so the last argument lets RocksDB sort.
        Native.Instance.rocksdb_batched_multi_get_cf(
            handles.Db.Handle, _options.Handle, handles[RocksFamily.Index].Handle, (nuint)batch.Length, _keys, _lengths,
            Marshal.UnsafeAddrOfPinnedArrayElement(_values, 0), _errors, 0);
    }

    /// <summary>Frees all results before it reports a failure.</summary>
    private void TakeResults(Span<EntryStamp> batch)
    {
        RocksDbException? failure = null;
        for (var i = 0; i < batch.Length; i++)
        {
            batch[i] = _values[i] == 0 ? DigestRow.Absent(batch[i].Key) : Take(batch[i].Key, _values[i]);
            // The constructor frees the native message.
            if (_errors[i] != 0)
                failure = new RocksDbException(_errors[i]);
        }

        if (failure is not null)
            throw failure;
    }

    private EntryStamp Take(Key key, nint slice)
    {
        Marshal.Copy(Native.Instance.rocksdb_pinnableslice_value(slice, out var length), _row, 0, (int)length);
        Native.Instance.rocksdb_pinnableslice_destroy(slice);
        return DigestRow.Read(key, _row);
    }
}
