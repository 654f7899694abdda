using System.Text;

namespace KvBench.Clients;

/// <summary>
/// Encodes the headers of one connection's gRPC calls in HPACK (RFC 7541). A call that repeats the last one's path
/// refers to the server's table, which saves the server from decoding strings.
/// </summary>
internal sealed class CallHeaders(string authority)
{
    private const byte Indexed = 0x80;
    private const byte Remembered = 0x40;

    // Rows of the static table, and the first of the dynamic one.
    private const byte Authority = 1;
    private const byte MethodPost = 3;
    private const byte Path = 4;
    private const byte SchemeHttp = 6;
    private const byte ContentType = 31;
    private const byte Newest = 62;

    private static readonly byte[] Repetition =
    [
        Indexed | MethodPost, Indexed | SchemeHttp,
        Indexed | (Newest + 3), Indexed | (Newest + 2), Indexed | (Newest + 1), Indexed | Newest,
    ];

    private string? _lastPath;

    public byte[] For(string path)
    {
        if (path == _lastPath)
            return Repetition;
        _lastPath = path;
        return
        [
            Indexed | MethodPost, Indexed | SchemeHttp,
            Remembered | Path, .. Literal(path),
            Remembered | Authority, .. Literal(authority),
            Remembered | ContentType, .. Literal("application/grpc"),
            Remembered, .. Literal("te"), .. Literal("trailers"),
        ];
    }

    /// <param name="text">Up to 126 characters of ASCII, so that its length takes one byte.</param>
    private static byte[] Literal(string text) => [(byte)text.Length, .. Encoding.ASCII.GetBytes(text)];
}
