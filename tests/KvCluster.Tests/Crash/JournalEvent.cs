namespace KvCluster.Tests.Crash;

/// <summary>An event of the journal as kv.proto describes it, read without the node's code.</summary>
/// <param name="Values">The values of its entries; a tombstone's is empty.</param>
internal sealed record JournalEvent(string Journal, long SequenceNr, IReadOnlyList<string> Values)
{
    private const int EntriesTag = 0x0A;
    private const int StoredTag = 0x12;
    private const int VersionAndFlags = sizeof(ulong) + 1;

    public static JournalEvent Parse(string journal, long sequenceNr, byte[] message)
    {
        var values = new List<string>();
        var rest = message.AsSpan();
        while (rest[0] == EntriesTag)
        {
            var entry = Field(ref rest);
            // Its key.
            Field(ref entry);
            if (entry[0] != StoredTag)
                throw new InvalidDataException($"an entry without its stored form in {Convert.ToHexString(message)}");
            values.Add(Encoding.UTF8.GetString(Field(ref entry)[VersionAndFlags..]));
        }

        return new JournalEvent(journal, sequenceNr, values);
    }

    /// <summary>Takes a field of bytes from the front.</summary>
    private static Span<byte> Field(ref Span<byte> message)
    {
        var position = 1;
        var length = 0;
        for (var shift = 0; ; shift += 7)
        {
            var octet = message[position++];
            length |= (octet & 0x7F) << shift;
            if (octet < 0x80)
                break;
        }

        var field = message.Slice(position, length);
        message = message[(position + length)..];
        return field;
    }
}
