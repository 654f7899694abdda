using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using KvTesting.Secure;

namespace KvBench.Clients;

/// <summary>A TCP connection to a port of this machine, and the bytes that have arrived on it.</summary>
internal sealed class Wire : IDisposable
{
    private readonly Socket _socket =
        new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };

    private Stream _stream = Stream.Null;
    private byte[] _buffer = new byte[16 * 1024];
    private int _start;
    private int _end;

    /// <summary>What has arrived and is not consumed; valid until the next <see cref="Read"/>.</summary>
    public ReadOnlySpan<byte> Unread => _buffer.AsSpan(_start.._end);

    /// <summary>
    /// Makes the runtime continue after a socket's operation on the one thread that polls them all, so that a request
    /// costs no switch of threads. Code on that thread must not block. Call this before the first use of a socket.
    /// </summary>
    public static void UseOneThread()
    {
        Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", "1");
        Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_THREAD_COUNT", "1");

        // The first pending operation makes the runtime read them. The nodes must not inherit them.
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        _ = listener.AcceptSocketAsync();
        Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_INLINE_COMPLETIONS", null);
        Environment.SetEnvironmentVariable("DOTNET_SYSTEM_NET_SOCKETS_THREAD_COUNT", null);
    }

    public static bool IsBreak(Exception error) => error is IOException or SocketException or ObjectDisposedException;

    /// <summary>Chooses the address that the server sees. Call this before <see cref="Connect"/>.</summary>
    public void Bind(IPAddress source) => _socket.Bind(new IPEndPoint(source, 0));

    /// <param name="caFile">Null = without TLS.</param>
    public async Task Connect(Uri server, string? caFile = null)
    {
        await _socket.ConnectAsync(IPAddress.Loopback, server.Port);
        _stream = new NetworkStream(_socket);
        if (caFile is null)
            return;
        var tls = new SslStream(_stream);
        _stream = tls;
        await tls.AuthenticateAsClientAsync(new SslClientAuthenticationOptions
        {
            TargetHost = server.Host,
            CertificateChainPolicy = TestSecureFolder.Trusting(caFile),
        });
    }

    /// <summary>Waits for bytes, and appends them to <see cref="Unread"/>.</summary>
    /// <exception cref="IOException">The server has closed the connection.</exception>
    public async ValueTask Read()
    {
        Unread.CopyTo(_buffer);
        (_start, _end) = (0, _end - _start);
        if (_end == _buffer.Length)
            Array.Resize(ref _buffer, 2 * _buffer.Length);
        var read = await _stream.ReadAsync(_buffer.AsMemory(_end));
        _end += read > 0 ? read : throw new IOException("the server has closed the connection");
    }

    public void Consume(int length) => _start += length;

    public ValueTask Write(ReadOnlyMemory<byte> bytes) => _stream.WriteAsync(bytes);

    public void Dispose()
    {
        _socket.Dispose();
        _stream.Dispose();
    }
}
