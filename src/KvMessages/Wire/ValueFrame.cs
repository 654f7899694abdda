using KvMessages.Peer;
using KvMessages.Repair;

namespace KvMessages.Wire;

/// <summary>
/// One request or answer with a large value, in the form in which it crosses a connection past Akka.Remote. The value
/// stays outside the serialized message, so that nothing on the way copies it. It is no message of the serializer.
/// </summary>
/// <param name="Parcel">Holds the message, with an empty value. Its <c>sent</c> and <c>taken</c> mean nothing.</param>
/// <param name="Value">Nobody may change these bytes.</param>
internal sealed record ValueFrame(Parcel Parcel, ReadOnlyMemory<byte> Value)
{
    /// <summary>In bytes. A smaller value costs less to copy than to send by itself.</summary>
    public const int MinValueSize = 16 * 1024;

    /// <summary>In bytes.</summary>
    public int Size => Parcel.Bytes.Length + Value.Length;

    /// <returns>The message with an empty value, and the value; null unless it has one large value.</returns>
    public static (object Message, ReadOnlyMemory<byte> Value)? Split(object message) =>
        EntryOf(message) is { Value.Length: >= MinValueSize } entry
            ? (WithEntry(message, entry.WithoutValue()), entry.Value)
            : null;

    /// <summary>Undoes <see cref="Split"/>.</summary>
    /// <exception cref="SerializationException">The message has no place for a value.</exception>
    public static object Join(object message, ReadOnlyMemory<byte> value) =>
        EntryOf(message) is { IsTombstone: false, Value.IsEmpty: true } entry
            ? WithEntry(message, entry.WithValue(value))
            : throw new SerializationException($"invalid frame: its {message.GetType().Name} cannot take a value");

    /// <remarks>A peer that reads these frames knows only these messages in them. More need a new handshake.</remarks>
    private static Entry? EntryOf(object message) => message switch
    {
        WriteReplica write => write.Entry,
        Held held => held.Entry,
        Promised promised => promised.Entry,
        ReplaceReplica replace => replace.Entry,
        RepairReplica repair => repair.Entry,
        _ => null,
    };

    private static object WithEntry(object message, Entry entry) => message switch
    {
        WriteReplica write => write with { Entry = entry },
        Held held => held with { Entry = entry },
        Promised promised => promised with { Entry = entry },
        ReplaceReplica replace => replace with { Entry = entry },
        RepairReplica repair => repair with { Entry = entry },
        _ => throw new ArgumentException($"a {message.GetType().Name} has no entry", nameof(message)),
    };
}
