using Google.Protobuf;

namespace KvBench.Clients;

/// <summary>
/// A connection without TLS for concurrent gRPC calls. Calls that begin while it reads replies share one write. With
/// a full gRPC library, the load generator would take much of the CPU time that etcd needs.
/// </summary>
internal sealed class GrpcChannel : IDisposable
{
    private readonly Lock _lock = new();
    private readonly Wire _wire = new();
    private readonly Http2Session _session;

    private bool _holdsOutput = true;
    private bool _isWriting;

    public GrpcChannel(Uri server, TimeSpan? deadline)
    {
        _session = new Http2Session(server.Authority, deadline);
        _ = Read(server);
    }

    public Task<Answer> Call(GrpcCall call, string path, IMessage message)
    {
        var answer = call.Begin(message);
        lock (_lock)
        {
            _session.Open(call, path);
            Flush();
        }

        return answer;
    }

    public void Dispose() => _wire.Dispose();

    private async Task Read(Uri server)
    {
        try
        {
            await _wire.Connect(server);
            while (true)
            {
                TakeFrames();
                await _wire.Read();
            }
        }
        catch (Exception error)
        {
            Fail(error);
        }
    }

    private void TakeFrames()
    {
        lock (_lock)
        {
            _holdsOutput = true;
            for (; Frame.TryRead(_wire.Unread, out var frame); _wire.Consume(frame.Length))
                _session.Receive(frame);
            _holdsOutput = false;
            Flush();
        }
    }

    private void Flush()
    {
        if (!_holdsOutput && !_isWriting)
            _ = Write();
    }

    private async Task Write()
    {
        try
        {
            while (NextOutput() is { IsEmpty: false } bytes)
                await _wire.Write(bytes);
        }
        catch (Exception error)
        {
            Fail(error);
        }
    }

    private ReadOnlyMemory<byte> NextOutput()
    {
        lock (_lock)
        {
            var bytes = _session.TakeOutput();
            _isWriting = !bytes.IsEmpty;
            return bytes;
        }
    }

    private void Fail(Exception error)
    {
        lock (_lock)
            _session.Fail(error.Message);
    }
}
