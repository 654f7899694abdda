using Google.Protobuf;

namespace KvMessages.Wire;

/// <summary>
/// Checks a message's tags and lengths, then runs the generated parser. Damaged bytes cause a
/// <see cref="SerializationException"/>.
/// </summary>
internal static class ProtoParser
{
    /// <summary>
    /// The most fields that a message may have besides its entries. The generated parser allocates an object even for
    /// an empty field, so damaged bytes could otherwise take many times their length in memory.
    /// </summary>
    private const int MaxFields = 256;

    public static T Parse<T>(ReadOnlyMemory<byte> bytes)
        where T : IMessage, new() => Fill(new T(), bytes, entries: null);

    /// <summary>Parses a message whose field 1 holds entries; <see cref="EntryFormat"/> reads those.</summary>
    public static T Parse<T>(ReadOnlyMemory<byte> bytes, out List<Entry> entries)
        where T : IMessage, new() => Fill(new T(), bytes, entries = new List<Entry>(capacity: 1));

    public static List<Entry> EntriesOf<T>(ReadOnlyMemory<byte> bytes)
        where T : IMessage, new()
    {
        Parse<T>(bytes, out var entries);
        return entries;
    }

    private static T Fill<T>(T proto, ReadOnlyMemory<byte> bytes, List<Entry>? entries)
        where T : IMessage
    {
        var reader = new ProtoReader(bytes);
        var parsedUpTo = 0;
        var fields = 0;
        for (var start = 0; reader.Next(out var tag); start = reader.Position)
        {
            if (entries is not null && tag == EntryFormat.EntryTag)
            {
                Merge(proto, bytes.Span[parsedUpTo..start]);
                entries.Add(EntryFormat.Read(reader.Bytes(), isJournaled: proto is Proto.EntryGroup));
                parsedUpTo = reader.Position;
                continue;
            }

            reader.Skip(tag);
            fields++;
            if (fields > MaxFields)
                throw new SerializationException($"invalid {typeof(T).Name}: more than {MaxFields} fields");
        }

        Merge(proto, bytes.Span[parsedUpTo..]);
        return proto;
    }

    private static void Merge(IMessage proto, ReadOnlySpan<byte> fields)
    {
        try
        {
            if (!fields.IsEmpty)
                proto.MergeFrom(fields);
        }
        catch (InvalidProtocolBufferException cause)
        {
            throw new SerializationException($"invalid {proto.GetType().Name}: {cause.Message}", cause);
        }
    }
}
