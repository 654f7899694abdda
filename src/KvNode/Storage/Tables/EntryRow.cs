using System.Runtime.Serialization;
using KvMessages.Wire;

namespace KvNode.Storage.Tables;

/// <summary>Decodes and validates table rows.</summary>
internal static class EntryRow
{
    /// <exception cref="EntryDamagedException">The row is not what was written.</exception>
    public static Entry Read(string place, Key key, long version, ReadOnlySpan<byte> stored, long checksum)
    {
        if (RowChecksum.Of(key.Utf8.Span, stored) != checksum)
            throw Damaged(place, key, "checksum mismatch");
        try
        {
            var entry = EntryCodec.Read(key, stored.ToArray());
            return (long)entry.Version.Value == version
                ? entry
                : throw Damaged(place, key, $"its version is {entry.Version}, but the column has {version:x16}");
        }
        catch (SerializationException e)
        {
            throw Damaged(place, key, e.Message);
        }
    }

    /// <exception cref="EntryDamagedException">The bytes are not a valid key.</exception>
    public static Key ReadKey(string place, ReadOnlySpan<byte> utf8) => Key.HasValidLength(utf8)
        ? Key.FromUtf8(utf8)
        : throw new EntryDamagedException(null, $"{place} has a damaged row: its key has {utf8.Length} bytes");

    private static EntryDamagedException Damaged(string place, Key key, string what) =>
        new(key, $"{place}: the row of '{key}' is damaged: {what}; overwrite the key to repair it");
}
