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
        return Decode(place, key, version, stored.ToArray());
    }

    /// <summary>Reads an entry without its value from the start of its row, which has no checksum of its own.</summary>
    /// <exception cref="EntryDamagedException">The start does not match the row's columns.</exception>
    public static Entry ReadHeader(string place, Key key, long version, long expires, byte[] start)
    {
        var entry = Decode(place, key, version, start);
        return entry.ExpiresAt == expires
            ? entry.WithoutValue()
            : throw Damaged(place, key, $"its expiry is {entry.ExpiresAt}, but the column has {expires}");
    }

    /// <exception cref="EntryDamagedException">The bytes are not a valid key.</exception>
    public static Key ReadKey(string place, ReadOnlySpan<byte> utf8) => Key.HasValidLength(utf8)
        ? Key.FromUtf8(utf8)
        : throw new EntryDamagedException(null, $"{place} has a damaged row: its key has {utf8.Length} bytes");

    private static Entry Decode(string place, Key key, long version, byte[] stored)
    {
        try
        {
            var entry = EntryCodec.Read(key, stored);
            return (long)entry.Version.Value == version
                ? entry
                : throw Damaged(place, key, $"its version is {entry.Version}, but the column has {version:x16}");
        }
        catch (SerializationException e)
        {
            throw Damaged(place, key, e.Message);
        }
    }

    private static EntryDamagedException Damaged(string place, Key key, string what) =>
        new(key, $"{place}: the row of '{key}' is damaged: {what}; overwrite the key to repair it");
}
