using System.Diagnostics;
using System.Net;
using System.Net.Sockets;

namespace KvBench.OpenLoop;

/// <summary>
/// Sends a fixed rate of requests over a fixed number of connections, as wrk2 does. Latency counts from the moment a
/// request was due. Unlike <see cref="OpenLoad"/> it uses one thread, to leave the cores to the nodes.
/// </summary>
internal sealed class PacedLoad : IDisposable
{
    private static readonly TimeSpan Tick = TimeSpan.FromMilliseconds(1);
    private static readonly TimeSpan Hopeless = TimeSpan.FromSeconds(30);

    /// <summary>They take turns, since a server closes a connection that stays idle.</summary>
    private readonly Queue<Socket> _idle = [];
    private readonly Dictionary<Socket, TimeSpan> _busy = [];
    private readonly List<Socket> _answered = [];
    private readonly byte[] _buffer = new byte[16 * 1024];

    public PacedLoad(Uri target, int connections)
    {
        while (_idle.Count < connections)
        {
            var socket = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
            _idle.Enqueue(socket);
            socket.Connect(IPAddress.Loopback, target.Port);
        }
    }

    /// <exception cref="IOException">The server has closed a connection, or has stopped answering.</exception>
    public List<Exchange> Run(RequestMix mix, double rate, TimeSpan length)
    {
        var count = (int)(rate * length.TotalSeconds);
        var done = new List<Exchange>(count);
        var clock = Stopwatch.StartNew();
        for (var sent = 0; done.Count < count;)
        {
            if (clock.Elapsed > length + Hopeless)
                throw new IOException($"{count - done.Count} requests got no answer");
            while (sent < count && sent <= rate * clock.Elapsed.TotalSeconds && _idle.TryDequeue(out var socket))
            {
                _busy[socket] = TimeSpan.FromSeconds(sent++ / rate);
                socket.Send(mix.Next());
            }

            Thread.Sleep(Tick);
            foreach (var socket in Answered())
            {
                _busy.Remove(socket, out var due);
                _idle.Enqueue(socket);
                var status = ReadStatus(socket);
                done.Add(new Exchange(due, clock.Elapsed - due, status));
            }
        }

        return done;
    }

    public void Dispose()
    {
        foreach (var socket in _idle.Concat(_busy.Keys))
            socket.Dispose();
    }

    private List<Socket> Answered()
    {
        _answered.Clear();
        _answered.AddRange(_busy.Keys);
        if (_answered.Count > 0)
            Socket.Select(_answered, null, null, TimeSpan.Zero);
        return _answered;
    }

    private int ReadStatus(Socket socket)
    {
        for (var length = 0; length < HttpWire.LengthOf(_buffer.AsSpan(0, length));)
        {
            var read = socket.Receive(_buffer.AsSpan(length));
            length += read > 0 ? read : throw new IOException("the server has closed the connection");
        }

        return HttpWire.StatusOf(_buffer);
    }
}
