using System.Buffers.Binary;
using KvMessages.Wire;

namespace KvNode.Transactions.Rules;

/// <summary>
/// A slot's value once its transaction has committed. Until then the slot is <em>open</em>, and its value is empty. A
/// commit is stored as the id in 8 bytes, followed by each entry's key and stored form as <see cref="Fields"/>.
/// </summary>
/// <param name="Entries">The new entry of each written key. Its version is the ballot that wrote the key's
/// intent.</param>
internal sealed record Commit(Version Id, IReadOnlyDictionary<Key, Entry> Entries)
{
    /// <returns>Null if the slot is open, or was never used.</returns>
    public static Commit? In(Entry? slot)
    {
        if (slot is not { Value: { IsEmpty: false } rest })
            return null;
        var id = new Version(Fields.TakeNumber(ref rest));
        var entries = new Dictionary<Key, Entry>();
        while (!rest.IsEmpty)
        {
            var key = Key.FromUtf8(Fields.Take(ref rest).Span);
            entries.Add(key, EntryCodec.Read(key, Fields.Take(ref rest)));
        }

        return new Commit(id, entries);
    }

    public byte[] ToBytes()
    {
        var size = Entries.Values.Sum(entry => (2 * Fields.Header) + entry.Key.Utf8.Length + EntryCodec.SizeOf(entry));
        var bytes = new byte[sizeof(ulong) + size];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, Id.Value);
        var rest = bytes.AsSpan(sizeof(ulong));
        foreach (var entry in Entries.Values)
        {
            entry.Key.Utf8.Span.CopyTo(Fields.Reserve(ref rest, entry.Key.Utf8.Length));
            EntryCodec.Write(entry, Fields.Reserve(ref rest, EntryCodec.SizeOf(entry)));
        }

        return bytes;
    }
}
