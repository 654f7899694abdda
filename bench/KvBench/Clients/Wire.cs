using System.Net;
using System.Net.Sockets;

namespace KvBench.Clients;

/// <summary>A blocking TCP connection to a port of this machine, and the bytes that have arrived on it.</summary>
internal sealed class Wire : IDisposable
{
    /// <summary>A server that is silent for so long ends the benchmark.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromSeconds(60);

    private byte[] _buffer = new byte[32 * 1024];
    private int _start;
    private int _end;

    public Wire(Uri server)
    {
        Socket.SendTimeout = Socket.ReceiveTimeout = (int)Patience.TotalMilliseconds;
        Socket.Connect(IPAddress.Loopback, server.Port);
    }

    public Socket Socket { get; } =
        new(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };

    /// <summary>What has arrived and is not consumed; valid until the next <see cref="Read"/>.</summary>
    public ReadOnlySpan<byte> Unread => _buffer.AsSpan(_start.._end);

    /// <summary>Waits for bytes, and appends them to <see cref="Unread"/>.</summary>
    /// <exception cref="IOException">The server has closed the connection.</exception>
    public void Read()
    {
        Unread.CopyTo(_buffer);
        (_start, _end) = (0, _end - _start);
        if (_end == _buffer.Length)
            Array.Resize(ref _buffer, 2 * _buffer.Length);
        var read = Socket.Receive(_buffer.AsSpan(_end));
        if (read == 0)
            throw new IOException($"the server at {Socket.RemoteEndPoint} has closed the connection");
        _end += read;
    }

    public void Consume(int length) => _start += length;

    public void Write(ReadOnlySpan<byte> bytes)
    {
        while (!bytes.IsEmpty)
            bytes = bytes[Socket.Send(bytes)..];
    }

    public void Dispose() => Socket.Dispose();
}
