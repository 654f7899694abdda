using System.Net;
using System.Net.Sockets;

namespace KvBench.OpenLoop;

/// <summary>
/// One connection: a request, its answer, the next request. Reads no more of HTTP than a node's answers need, since the
/// load generator shares the processors with the nodes.
/// </summary>
internal sealed class HttpWire : IDisposable
{
    private static readonly byte[] EndOfHeaders = "\r\n\r\n"u8.ToArray();
    private static readonly byte[] ContentLength = "Content-Length: "u8.ToArray();

    private readonly Socket _socket = new(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
    private readonly IPEndPoint _target;
    private readonly byte[] _buffer = new byte[16 * 1024];
    private int _length;

    public HttpWire(Uri target) => _target = new IPEndPoint(IPAddress.Loopback, target.Port);

    /// <summary>The last answer, with its headers.</summary>
    public ReadOnlySpan<byte> Answer => _buffer.AsSpan(0, _length);

    /// <returns>The status.</returns>
    /// <exception cref="SocketException">The connection broke.</exception>
    /// <exception cref="IOException">The node has closed it, or answers something else than expected.</exception>
    public async ValueTask<int> Exchange(ReadOnlyMemory<byte> request, CancellationToken cancellation)
    {
        if (!_socket.Connected)
            await _socket.ConnectAsync(_target, cancellation);
        await _socket.SendAsync(request, cancellation);
        for (var (length, expected) = (0, int.MaxValue); ;)
        {
            var read = await _socket.ReceiveAsync(_buffer.AsMemory(length), cancellation);
            if (read == 0)
                throw new IOException("the node has closed the connection");
            length += read;
            if (expected == int.MaxValue)
                expected = LengthOf(_buffer.AsSpan(0, length));
            if (length < expected)
                continue;
            _length = length;
            return StatusOf(_buffer);
        }
    }

    public void Dispose() => _socket.Dispose();

    public static int StatusOf(ReadOnlySpan<byte> answer) => int.Parse(answer.Slice(9, 3));

    /// <summary>The length of the whole response; <see cref="int.MaxValue"/> until its headers are complete.</summary>
    public static int LengthOf(ReadOnlySpan<byte> answer)
    {
        var headers = answer.IndexOf(EndOfHeaders);
        if (headers < 0)
            return int.MaxValue;
        var field = answer[..headers].IndexOf(ContentLength);
        if (field < 0)
            throw new IOException("the answer does not tell its length");
        var length = 0;
        foreach (var digit in answer[(field + ContentLength.Length)..])
        {
            if (!char.IsAsciiDigit((char)digit))
                break;
            length = length * 10 + digit - '0';
        }

        return headers + EndOfHeaders.Length + length;
    }
}
