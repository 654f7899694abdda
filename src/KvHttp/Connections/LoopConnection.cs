using System.Buffers;
using System.IO.Pipelines;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using KvPlatform.Loops;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Connections.Features;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;

namespace KvHttp.Connections;

/// <summary>
/// Moves bytes between a <see cref="LoopStream"/> and the two pipes that Kestrel uses. It ends as Kestrel's own
/// connections do: the end of the input leaves the output open, the end of the output closes the socket, and an abort
/// resets it.
/// </summary>
internal sealed class LoopConnection : DefaultConnectionContext, IConnectionSocketFeature, IMemoryPoolFeature
{
    private readonly LoopStream _stream;
    private readonly ReadSize _readSize = new();
    private readonly Pipe _input;
    private readonly Pipe _output;
    private readonly CancellationTokenSource _inputClosed = new();
    private readonly Task _receiving;
    private readonly Task _sending;

    /// <summary>Null while the socket is open.</summary>
    private Exception? _closedBy;

    public LoopConnection(Socket socket, Loop? loop, MemoryPool<byte> memory, SocketTransportOptions options)
    {
        LocalEndPoint = socket.LocalEndPoint;
        RemoteEndPoint = socket.RemoteEndPoint;
        ConnectionClosed = _inputClosed.Token;
        Socket = socket;
        MemoryPool = memory;
        _stream = new LoopStream(socket, loop);
        _input = NewPipe(new RouteScheduler(_stream), options.MaxReadBufferSize ?? 0);
        _output = NewPipe(PipeScheduler.Inline, options.MaxWriteBufferSize ?? 0);
        Transport = new DuplexPipe(_input.Reader, _output.Writer);
        Features.Set(_stream);
        Features.Set(_readSize);
        Features.Set<IConnectionSocketFeature>(this);
        Features.Set<IMemoryPoolFeature>(this);
        _receiving = ReceiveAsync();
        _sending = SendAsync();
    }

    public Socket Socket { get; }

    public MemoryPool<byte> MemoryPool { get; }

    public override void Abort(ConnectionAbortedException abortReason)
    {
        Close(abortReason);
        _output.Reader.CancelPendingRead();
    }

    /// <summary>Sends what is left in the output, unless the connection is aborted.</summary>
    public override async ValueTask DisposeAsync()
    {
        await _input.Reader.CompleteAsync();
        await _output.Writer.CompleteAsync();
        await Task.WhenAll(_receiving, _sending);
        _inputClosed.Dispose();
        await base.DisposeAsync();
    }

    private static bool IsOfSocket(Exception error) =>
        error is IOException or SocketException or ObjectDisposedException;

    /// <summary>The exception by which Kestrel and the routes know that a client has gone.</summary>
    private static Exception ForKestrel(Exception error) => (error.InnerException ?? error) switch
    {
        SocketException { SocketErrorCode: SocketError.ConnectionReset or SocketError.Shutdown } reset =>
            new ConnectionResetException(reset.Message, reset),
        var other => other,
    };

    private Pipe NewPipe(PipeScheduler reader, long limit) => new(
        new PipeOptions(MemoryPool, reader, PipeScheduler.Inline, limit, limit / 2, useSynchronizationContext: false));

    /// <summary>It reads ahead while a request runs, and so notices a client that leaves.</summary>
    private async Task ReceiveAsync()
    {
        var writer = _input.Writer;
        Exception? failure = null;
        try
        {
            while (true)
            {
                // An idle connection holds no buffer.
                _ = await _stream.ReadAsync(Memory<byte>.Empty);
                var count = await _stream.ReadAsync(_readSize.NextBufferOf(writer));
                writer.Advance(count);
                if (count == 0 || await writer.FlushAsync() is { IsCompleted: true } or { IsCanceled: true })
                    break;
            }
        }
        catch (Exception error) when (IsOfSocket(error))
        {
            failure = ForKestrel(error);
        }
        finally
        {
            await writer.CompleteAsync(Volatile.Read(ref _closedBy) ?? failure);
            await _inputClosed.CancelAsync();
        }
    }

    private async Task SendAsync()
    {
        var reader = _output.Reader;
        Exception? failure = null;
        try
        {
            while (await reader.ReadAsync() is { IsCanceled: false, Buffer: var bytes } read)
            {
                if (!bytes.IsSingleSegment)
                    await Socket.SendAsync(SegmentsOf(bytes));
                else if (!bytes.IsEmpty)
                    await Socket.SendAsync(bytes.First);
                reader.AdvanceTo(bytes.End);
                if (read.IsCompleted)
                    break;
            }
        }
        catch (Exception error) when (IsOfSocket(error))
        {
            failure = ForKestrel(error);
        }
        finally
        {
            Close(failure);
            await reader.CompleteAsync();
            // The input may be waiting for room.
            _input.Writer.CancelPendingFlush();
        }

        static List<ArraySegment<byte>> SegmentsOf(ReadOnlySequence<byte> bytes)
        {
            var segments = new List<ArraySegment<byte>>();
            foreach (var piece in bytes)
                segments.Add(MemoryMarshal.TryGetArray(piece, out var segment) ? segment : piece.ToArray());
            return segments;
        }
    }

    /// <param name="failure">Null after the last response. Otherwise a reset shows that one may be cut off.</param>
    private void Close(Exception? failure)
    {
        var reason = failure ?? new ConnectionAbortedException("the server has closed the connection");
        if (Interlocked.CompareExchange(ref _closedBy, reason, null) is not null)
            return;
        if (failure is not null)
            Socket.Close(timeout: 0);
        _stream.Dispose();
    }

    /// <summary>Runs Kestrel where the bytes were read, unless the route has left the loop during that read.</summary>
    private sealed class RouteScheduler(LoopStream stream) : PipeScheduler
    {
        public override void Schedule(Action<object?> action, object? state) =>
            (stream.IsInPool && Loop.Current is not null ? ThreadPool : Inline).Schedule(action, state);
    }
}
