using System.Text.Json;
using KvCommands.Tests.Model.Time;

namespace KvCommands.Tests.Model.Ring;

/// <summary>The body of a watch. Events queue up in it while its reader is busy.</summary>
internal sealed class EventPipe(Life reader) : Stream
{
    private readonly Queue<MemoryStream> _events = new();
    private readonly Lock _gate = new();
    private TaskCompletionSource? _arrival;
    private volatile bool _isClosed;

    public bool IsOpen => !_isClosed && !reader.IsOver;

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => throw new NotSupportedException();
        set => throw new NotSupportedException();
    }

    public void Send(string type, object data, string? id = null) => Send(Encoding.UTF8.GetBytes(
        $"event: {type}\n{(id is null ? "" : $"id: {id}\n")}data: {JsonSerializer.Serialize(data)}\n\n"));

    public void End() => Send([]);

    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        Task arrival;
        lock (_gate)
            arrival = _events.Count > 0 && !reader.IsOver ? Task.CompletedTask : (_arrival = new()).Task;
        await arrival.WaitAsync(cancellationToken);
        lock (_gate)
        {
            var count = _events.Peek().Read(buffer.Span);
            if (_events.Peek().Position == _events.Peek().Length)
                _events.Dequeue();
            return count;
        }
    }

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    public override void Flush() => throw new NotSupportedException();

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _isClosed = true;
        base.Dispose(disposing);
    }

    /// <summary>The reader wakes in a step of its own, since it may block.</summary>
    private void Send(byte[] bytes)
    {
        lock (_gate)
        {
            _events.Enqueue(new(bytes));
            if (_arrival is { } arrival && !reader.IsOver)
                reader.Scheduler.After(TimeSpan.Zero, arrival.SetResult);
            _arrival = null;
        }
    }
}
