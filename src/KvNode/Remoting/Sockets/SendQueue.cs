using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using KvNode.Remoting.Tls;

namespace KvNode.Remoting.Sockets;

/// <summary>The frames that wait to be sent on one connection, and the loop that sends them. Thread-safe.</summary>
internal sealed class SendQueue
{
    /// <summary>Above this many unsent bytes, remoting buffers its writes and retries later.</summary>
    private const int MaxUnsent = 4 << 20;

    private readonly Pipe _unsent = new(new PipeOptions(
        pauseWriterThreshold: MaxUnsent, resumeWriterThreshold: MaxUnsent / 2,
        minimumSegmentSize: SocketConnection.SegmentSize, readerScheduler: ReaderScheduler.Instance,
        useSynchronizationContext: false));

    private readonly Lock _lock = new();

    /// <summary>Completes when the pipe has room again.</summary>
    private Task _room = Task.CompletedTask;

    private bool _isClosed;

    private bool HasRoom => !_isClosed && _room.IsCompleted;

    /// <returns>False when the queue is closed or full.</returns>
    public bool TryAdd(ReadOnlySpan<byte> payload)
    {
        lock (_lock)
        {
            if (!HasRoom)
                return false;
            Write(payload.Length);
            _unsent.Writer.Write(payload);
            Flush();
            return true;
        }
    }

    /// <summary>Takes no more frames. Those that wait are still sent.</summary>
    public void Close()
    {
        lock (_lock)
        {
            if (!_isClosed)
                _unsent.Writer.Complete();
            _isClosed = true;
        }
    }

    /// <summary>Sends until the queue is closed and empty, or the connection fails.</summary>
    /// <param name="tls">Wraps <paramref name="plain"/>; null when the nodes do not encrypt.</param>
    public async Task SendAsync(Stream plain, TlsConnection? tls, CancellationToken cancellation)
    {
        var reader = _unsent.Reader;
        try
        {
            while (true)
            {
                var result = await reader.ReadAsync(cancellation);
                if (tls is not null)
                    await tls.BeginSendAsync(cancellation);
                var stream = tls?.Stream ?? plain;
                foreach (var segment in result.Buffer)
                    await stream.WriteAsync(segment, cancellation);
                tls?.EndSend();
                reader.AdvanceTo(result.Buffer.End);
                if (result.IsCompleted)
                    break;
            }
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException or OperationCanceledException)
        {
            // The connection is closed next, which ends the read loop, which notifies remoting.
        }

        await reader.CompleteAsync();
    }

    private void Write(int number)
    {
        BinaryPrimitives.WriteInt32LittleEndian(_unsent.Writer.GetSpan(sizeof(int)), number);
        _unsent.Writer.Advance(sizeof(int));
    }

    private void Flush()
    {
        var flush = _unsent.Writer.FlushAsync();
        _room = flush.IsCompletedSuccessfully ? Task.CompletedTask : flush.AsTask();
    }
}
