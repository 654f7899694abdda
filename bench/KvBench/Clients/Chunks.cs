using System.Buffers;
using System.Globalization;

namespace KvBench.Clients;

/// <summary>Reads a response of HTTP/1.1 whose body comes in chunks, without extensions or trailers.</summary>
internal static class Chunks
{
    private const int LineEnd = 2;

    /// <summary>Whether these bytes begin with the complete headers of such a response.</summary>
    public static bool AreAnnounced(ReadOnlySpan<byte> response) =>
        response[..BodyOf(response)].IndexOf("\r\nTransfer-Encoding: chunked\r\n"u8) >= 0;

    /// <param name="body">Takes the content of the chunks.</param>
    /// <returns>The length of the whole response; <see cref="int.MaxValue"/> until it has all arrived.</returns>
    public static int Read(ReadOnlySpan<byte> response, IBufferWriter<byte> body)
    {
        var at = BodyOf(response);
        while (response[at..].IndexOf("\r\n"u8) is >= 0 and var digits)
        {
            var size = int.Parse(response.Slice(at, digits), NumberStyles.HexNumber, CultureInfo.InvariantCulture);
            var start = at + digits + LineEnd;
            at = start + size + LineEnd;
            if (at > response.Length)
                break;
            if (size == 0)
                return at;
            body.Write(response.Slice(start, size));
        }

        return int.MaxValue;
    }

    /// <summary>Where the body begins; 0 until the headers are complete.</summary>
    private static int BodyOf(ReadOnlySpan<byte> response) =>
        response.IndexOf("\r\n\r\n"u8) is >= 0 and var end ? end + 2 * LineEnd : 0;
}
