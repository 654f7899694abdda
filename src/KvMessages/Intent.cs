using System.Buffers.Binary;

namespace KvMessages;

/// <summary>A transaction's lock on an entry. docs/design/transactions.md explains the terms.</summary>
/// <param name="Slot">Where the outcome is recorded: see <see cref="HiddenKeys.Slot"/>.</param>
/// <param name="Id">The slot's tag while the transaction runs.</param>
/// <param name="Age">Drawn when the request arrived. Of two rivals, the lower one goes first.</param>
internal sealed record Intent(ushort Slot, Version Id, Version Age)
{
    public const int Size = sizeof(ushort) + (2 * sizeof(ulong));

    /// <exception cref="SerializationException">The bytes do not begin with an intent.</exception>
    public static Intent Read(ReadOnlySpan<byte> stored) => stored.Length >= Size
        ? new Intent(
            BinaryPrimitives.ReadUInt16BigEndian(stored),
            new Version(BinaryPrimitives.ReadUInt64BigEndian(stored[sizeof(ushort)..])),
            new Version(BinaryPrimitives.ReadUInt64BigEndian(stored[(Size - sizeof(ulong))..])))
        : throw new SerializationException($"a stored entry's intent has {stored.Length} of {Size} bytes");

    public void Write(Span<byte> destination)
    {
        BinaryPrimitives.WriteUInt16BigEndian(destination, Slot);
        BinaryPrimitives.WriteUInt64BigEndian(destination[sizeof(ushort)..], Id.Value);
        BinaryPrimitives.WriteUInt64BigEndian(destination[(Size - sizeof(ulong))..], Age.Value);
    }
}
