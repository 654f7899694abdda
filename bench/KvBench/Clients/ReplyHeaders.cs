using System.Text;

namespace KvBench.Clients;

/// <summary>
/// Finds the two statuses of a gRPC reply in one connection's header blocks (HPACK, RFC 7541). It compares strings as
/// they are sent, without Huffman decoding: a spelling that it does not know can fail a call, but never pass one.
/// </summary>
internal sealed class ReplyHeaders
{
    private const int StaticRows = 61;
    private const int Status200Row = 8;

    /// <summary>Oldest first. Indexes count from the newest, so rows that the server has evicted do no harm.</summary>
    private readonly List<Field> _table = [];

    private enum Name
    {
        Other,
        HttpStatus,
        GrpcStatus,
    }

    private static ReadOnlySpan<byte> HuffmanGrpcStatus => [0x9a, 0xca, 0xc8, 0xb2, 0x12, 0x34, 0xda, 0x8f];

    public void Read(ReadOnlySpan<byte> block, GrpcCall call)
    {
        while (!block.IsEmpty)
        {
            switch (block[0])
            {
                case >= 0x80:
                    Note(call, Row(ReadInteger(ref block, bits: 7)));
                    break;
                case >= 0x40:
                    _table.Add(ReadLiteral(ref block, bits: 6));
                    Note(call, _table[^1]);
                    break;
                case >= 0x20:
                    // A new size of the table, which only evicts.
                    ReadInteger(ref block, bits: 5);
                    break;
                default:
                    Note(call, ReadLiteral(ref block, bits: 4));
                    break;
            }
        }
    }

    private static int ReadInteger(ref ReadOnlySpan<byte> block, int bits)
    {
        var prefix = (1 << bits) - 1;
        var number = block[0] & prefix;
        var length = 1;
        for (var goesOn = number == prefix; goesOn; length++)
        {
            number += (block[length] & 0x7f) << (7 * (length - 1));
            goesOn = block[length] >= 0x80;
        }

        block = block[length..];
        return number;
    }

    private static ReadOnlySpan<byte> ReadString(scoped ref ReadOnlySpan<byte> block, out bool isHuffman)
    {
        isHuffman = block[0] >= 0x80;
        var length = ReadInteger(ref block, bits: 7);
        var text = block[..length];
        block = block[length..];
        return text;
    }

    private static Name ReadName(ref ReadOnlySpan<byte> block) =>
        ReadString(ref block, out var isHuffman).SequenceEqual(isHuffman ? HuffmanGrpcStatus : "grpc-status"u8)
            ? Name.GrpcStatus
            : Name.Other;

    private Field ReadLiteral(ref ReadOnlySpan<byte> block, int bits)
    {
        var index = ReadInteger(ref block, bits);
        var name = index == 0 ? ReadName(ref block) : Row(index).Name;
        var value = ReadString(ref block, out var isHuffman);
        return new Field(name, isHuffman ? "in Huffman code" : Encoding.ASCII.GetString(value));
    }

    private Field Row(int index) => index switch
    {
        Status200Row => new Field(Name.HttpStatus, "200"),
        <= StaticRows => new Field(Name.Other, ""),
        _ => _table[^(index - StaticRows)],
    };

    private static void Note(GrpcCall call, Field field)
    {
        if (field.Name == Name.HttpStatus)
            call.IsHttpOk = field.Value == "200";
        else if (field.Name == Name.GrpcStatus)
            call.GrpcStatus = field.Value;
    }

    private readonly record struct Field(Name Name, string Value);
}
