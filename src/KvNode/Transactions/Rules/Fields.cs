using System.Buffers.Binary;

namespace KvNode.Transactions.Rules;

/// <summary>The parts of a hidden key's value: big-endian numbers, and byte strings with a 4-byte length.</summary>
internal static class Fields
{
    public const int Header = sizeof(int);

    /// <summary>Writes a field's length, moves past the field, and returns the place for its content.</summary>
    public static Span<byte> Reserve(scoped ref Span<byte> rest, int length)
    {
        BinaryPrimitives.WriteInt32BigEndian(rest, length);
        var content = rest.Slice(Header, length);
        rest = rest[(Header + length)..];
        return content;
    }

    public static ReadOnlyMemory<byte> Take(ref ReadOnlyMemory<byte> rest)
    {
        var content = rest.Slice(Header, BinaryPrimitives.ReadInt32BigEndian(rest.Span));
        rest = rest[(Header + content.Length)..];
        return content;
    }

    public static byte[] BytesOf(ulong number)
    {
        var bytes = new byte[sizeof(ulong)];
        BinaryPrimitives.WriteUInt64BigEndian(bytes, number);
        return bytes;
    }

    public static ulong TakeNumber(ref ReadOnlyMemory<byte> rest)
    {
        var number = BinaryPrimitives.ReadUInt64BigEndian(rest.Span);
        rest = rest[sizeof(ulong)..];
        return number;
    }
}
