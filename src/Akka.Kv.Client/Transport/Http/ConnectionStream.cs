namespace Akka.Kv.Client.Transport.Http;

/// <summary>One of the <see cref="OpenConnections"/>. It knows which exchange has used it last.</summary>
internal sealed class ConnectionStream : Stream
{
    private readonly Lock _gate = new();
    private readonly Stream _inner;
    private readonly OpenConnections _all;
    private Exchange? _last;
    private bool _isClosed;

    private ConnectionStream(Stream inner, Exchange opener)
    {
        _inner = inner;
        _last = opener;
        _all = opener.Connections;
        _all.Add(this);
    }

    public override bool CanRead => true;

    public override bool CanWrite => true;

    public override bool CanSeek => false;

    public override long Length => throw new NotSupportedException();

    public override long Position { get => throw new NotSupportedException(); set => Seek(value, SeekOrigin.Begin); }

    /// <summary>Only HTTP/1 has one exchange at a time on a connection.</summary>
    public static Stream Around(SocketsHttpPlaintextStreamFilterContext connection) =>
        Exchange.Current is { } opener && connection.NegotiatedHttpVersion.Major == 1
            ? new ConnectionStream(connection.PlaintextStream, opener)
            : connection.PlaintextStream;

    public void CloseIf(Func<Exchange, bool> isSuspect)
    {
        lock (_gate)
        {
            if (_last is null || !isSuspect(_last))
                return;
            _isClosed = true;
        }

        Dispose();
    }

    public override int Read(byte[] buffer, int offset, int count) => _inner.Read(buffer, offset, count);

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _inner.ReadAsync(buffer, cancellationToken);

    public override void Write(byte[] buffer, int offset, int count) => Take().Write(buffer, offset, count);

    public override ValueTask WriteAsync(ReadOnlyMemory<byte> buffer, CancellationToken cancellationToken = default) =>
        Take().WriteAsync(buffer, cancellationToken);

    public override void Flush() => _inner.Flush();

    public override Task FlushAsync(CancellationToken cancellationToken) => _inner.FlushAsync(cancellationToken);

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _all.Remove(this);
        _inner.Dispose();
        base.Dispose(disposing);
    }

    private Stream Take()
    {
        var exchange = Exchange.Current;
        lock (_gate)
        {
            exchange?.Write?.NoteConnection(isOpen: !_isClosed);
            if (_isClosed)
                throw new IOException("The client had closed the idle connection");
            _last = exchange;
            return _inner;
        }
    }
}
