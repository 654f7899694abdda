using System.Buffers;
using System.Runtime.Serialization;
using KvMessages.Wire;

namespace KvNode.Storage.Rocks;

/// <summary>Encodes and decodes the state's rows. RocksDB keeps and verifies their checksums.</summary>
internal static class RocksRow
{
    public static void Add(RocksBatch batch, Entry entry)
    {
        if (entry.Value.Length >= RocksOptions.BlobSize)
        {
            batch.Put(RocksFamily.Entries, entry.Key.Utf8, EntryCodec.ToBytes(entry.WithoutValue()), entry.Value);
            return;
        }

        var size = EntryCodec.SizeOf(entry);
        var buffer = ArrayPool<byte>.Shared.Rent(size);
        EntryCodec.Write(entry, buffer);
        batch.Put(RocksFamily.Entries, entry.Key.Utf8.Span, buffer.AsSpan(0, size));
        ArrayPool<byte>.Shared.Return(buffer);
    }

    /// <exception cref="EntryDamagedException">The bytes are not a valid entry.</exception>
    public static Entry Read(string place, Key key, byte[] stored)
    {
        try
        {
            return EntryCodec.Read(key, stored);
        }
        catch (SerializationException e)
        {
            throw new EntryDamagedException(
                key, $"{place}: the entry of '{key}' is damaged: {e.Message}; overwrite the key to repair it");
        }
    }
}
