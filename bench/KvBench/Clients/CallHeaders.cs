using System.Text;

namespace KvBench.Clients;

/// <summary>
/// Encodes the headers of one connection's gRPC calls in HPACK (RFC 7541). A call that repeats a path refers to the
/// server's table, which saves the server from decoding strings. That table has room for 16 paths.
/// </summary>
/// <param name="deadline">The time that the server has for each call; null = its own limit.</param>
internal sealed class CallHeaders(string authority, TimeSpan? deadline)
{
    private const byte Indexed = 0x80;
    private const byte Remembered = 0x40;
    private const byte NotRemembered = 0;

    // Rows of the static table, and the first of the dynamic one.
    private const byte Authority = 1;
    private const byte MethodPost = 3;
    private const byte Path = 4;
    private const byte SchemeHttp = 6;
    private const byte ContentType = 31;
    private const byte Newest = 62;

    private const int RowsPerPath = 4;

    /// <summary>Newest first, as in the server's table.</summary>
    private readonly List<string> _paths = [];

    private readonly byte[] _timeout = deadline is { TotalMilliseconds: var milliseconds }
        ? [NotRemembered, .. Literal("grpc-timeout"), .. Literal($"{milliseconds:F0}m")]
        : [];

    public byte[] For(string path)
    {
        if (_paths.IndexOf(path) is >= 0 and var age)
        {
            var row = Indexed | (Newest + age * RowsPerPath);
            return
            [
                Indexed | MethodPost, Indexed | SchemeHttp,
                (byte)(row + 3), (byte)(row + 2), (byte)(row + 1), (byte)row, .. _timeout,
            ];
        }

        _paths.Insert(0, path);
        return
        [
            Indexed | MethodPost, Indexed | SchemeHttp,
            Remembered | Path, .. Literal(path),
            Remembered | Authority, .. Literal(authority),
            Remembered | ContentType, .. Literal("application/grpc"),
            Remembered, .. Literal("te"), .. Literal("trailers"),
            .. _timeout,
        ];
    }

    /// <param name="text">Up to 126 characters of ASCII, so that its length takes one byte.</param>
    private static byte[] Literal(string text) => [(byte)text.Length, .. Encoding.ASCII.GetBytes(text)];
}
