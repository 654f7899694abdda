using System.Buffers;
using System.Globalization;

namespace KvBench.Clients;

/// <summary>A response of HTTP/1.1 as a node spells it: with a length, or in chunks without trailers.</summary>
internal readonly ref struct HttpResponse(ReadOnlySpan<byte> head)
{
    private const int LineEnd = 2;

    private readonly ReadOnlySpan<byte> _head = head;

    public int Status => int.Parse(_head.Slice("HTTP/1.1 ".Length, 3));

    public ReadOnlySpan<byte> Tag => Header("\r\nETag: "u8);

    public bool ClosesConnection => Header("\r\nConnection: "u8).SequenceEqual("close"u8);

    public ReadOnlySpan<byte> Body { get; private init; }

    /// <summary>The bytes that it took on the wire; 0 until they have all arrived.</summary>
    public int Length { get; private init; }

    /// <param name="chunks">Takes the body, if that comes in chunks.</param>
    public static HttpResponse Read(ReadOnlySpan<byte> bytes, ArrayBufferWriter<byte> chunks)
    {
        if (bytes.IndexOf("\r\n\r\n"u8) is not (>= 0 and var headers))
            return default;
        var start = headers + 2 * LineEnd;
        var response = new HttpResponse(bytes[..start]);
        if (response.Header("\r\nContent-Length: "u8) is not { IsEmpty: false } length)
            return response with { Length = ReadChunks(bytes, start, chunks), Body = chunks.WrittenSpan };
        var end = start + int.Parse(length);
        return end > bytes.Length ? default : response with { Length = end, Body = bytes[start..end] };
    }

    private static int ReadChunks(ReadOnlySpan<byte> bytes, int at, ArrayBufferWriter<byte> body)
    {
        body.ResetWrittenCount();
        while (bytes[at..].IndexOf("\r\n"u8) is >= 0 and var digits)
        {
            var size = int.Parse(bytes.Slice(at, digits), NumberStyles.HexNumber);
            var start = at + digits + LineEnd;
            at = start + size + LineEnd;
            if (at > bytes.Length)
                break;
            if (size == 0)
                return at;
            body.Write(bytes.Slice(start, size));
        }

        return 0;
    }

    private ReadOnlySpan<byte> Header(ReadOnlySpan<byte> name)
    {
        if (_head.IndexOf(name) is not (>= 0 and var at))
            return [];
        var rest = _head[(at + name.Length)..];
        return rest[..rest.IndexOf((byte)'\r')];
    }
}
