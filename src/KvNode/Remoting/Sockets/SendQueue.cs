using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using KvMessages.Wire;
using KvNode.Remoting.Tls;
using KvPlatform.Loops;

namespace KvNode.Remoting.Sockets;

/// <summary>The frames that wait to be sent on one connection, and the loop that sends them. Thread-safe.</summary>
/// <remarks>
/// Frames leave in the order in which they were added. Their bytes are copied into a pipe, except for the value of a
/// <see cref="ValueFrame"/>, which is sent from where it is. Values take none of the pipe's room, or they could keep
/// remoting's messages out for good. The link's flow control bounds them.
/// </remarks>
internal sealed class SendQueue
{
    /// <summary>Above this many unsent bytes, remoting buffers its writes and retries later.</summary>
    private const int MaxUnsent = 4 << 20;

    private readonly Pipe _unsent = new(new PipeOptions(
        pauseWriterThreshold: MaxUnsent, resumeWriterThreshold: MaxUnsent / 2,
        minimumSegmentSize: SocketConnection.SegmentSize, readerScheduler: LoopScheduler.Instance,
        useSynchronizationContext: false));

    /// <summary>Each value follows the first <c>Position</c> bytes that have passed the pipe.</summary>
    private readonly Queue<(long Position, ReadOnlyMemory<byte> Value)> _values = new();

    private readonly Lock _lock = new();

    /// <summary>Completes when the pipe has room again.</summary>
    private Task _room = Task.CompletedTask;

    /// <summary>All bytes ever written to the pipe.</summary>
    private long _written;

    private bool _isClosed;

    private bool HasRoom => !_isClosed && _room.IsCompleted;

    /// <returns>False when the queue is closed or full.</returns>
    public bool TryAdd(ReadOnlySpan<byte> payload)
    {
        lock (_lock)
        {
            if (!HasRoom)
                return false;
            var writer = _unsent.Writer;
            BinaryPrimitives.WriteInt32LittleEndian(writer.GetSpan(sizeof(int)), payload.Length);
            writer.Advance(sizeof(int));
            writer.Write(payload);
            _written += sizeof(int) + payload.Length;
            Flush();
            return true;
        }
    }

    /// <returns>False when the queue is closed or full. So no value passes messages that wait for room.</returns>
    public bool TryAdd(ValueFrame frame)
    {
        lock (_lock)
        {
            if (!HasRoom)
                return false;
            _written += ValueFrameFormat.WriteStart(frame, _unsent.Writer);
            _values.Enqueue((_written, frame.Value));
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

    /// <summary>Sends until the queue is closed and empty, or the connection fails. Then drops the rest.</summary>
    /// <param name="tls">Wraps <paramref name="plain"/>; null when the nodes do not encrypt.</param>
    public async Task SendAsync(Stream plain, TlsConnection? tls, CancellationToken cancellation)
    {
        var reader = _unsent.Reader;
        try
        {
            // Only a closed pipe returns no bytes.
            var position = 0L;
            while (await reader.ReadAsync(cancellation) is { Buffer: { IsEmpty: false } buffered })
            {
                var bytes = buffered.Slice(0, TakeUpToValue(position, buffered.Length, out var value));
                // Copying and encrypting a large frame takes too long for a loop.
                if (bytes.Length + value.Length > SocketConnection.MostOnLoop)
                    await Loop.Leave();
                if (tls is not null)
                    await tls.BeginSendAsync(cancellation);
                var stream = tls?.Stream ?? plain;
                foreach (var segment in bytes)
                    await stream.WriteAsync(segment, cancellation);
                if (!value.IsEmpty)
                    await stream.WriteAsync(value, cancellation);
                tls?.EndSend();
                position += bytes.Length;
                reader.AdvanceTo(bytes.End);
            }
        }
        catch (Exception e) when (e is IOException or ObjectDisposedException or OperationCanceledException)
        {
            // The connection is closed next, which ends the read loop, which notifies remoting.
        }

        Close();
        lock (_lock)
            _values.Clear();
        await reader.CompleteAsync();
    }

    /// <param name="position">The bytes of the pipe that have been sent.</param>
    /// <param name="value">The next value, if it follows one of the buffered bytes; else empty.</param>
    /// <returns>How many of the buffered bytes to send before it.</returns>
    private long TakeUpToValue(long position, long buffered, out ReadOnlyMemory<byte> value)
    {
        lock (_lock)
        {
            value = default;
            if (!_values.TryPeek(out var next) || next.Position > position + buffered)
                return buffered;
            value = _values.Dequeue().Value;
            return next.Position - position;
        }
    }

    private void Flush()
    {
        var flush = _unsent.Writer.FlushAsync();
        _room = flush.IsCompletedSuccessfully ? Task.CompletedTask : flush.AsTask();
    }
}
