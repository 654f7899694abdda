using System.Buffers;
using System.Text;
using KvPlatform;

namespace KvNode.Logging;

/// <summary>
/// Passes lines to a stream on a thread of its own, so that no caller waits for the stream's reader. Lines that do not
/// fit or cannot be written are counted by category, and a notice follows once a write succeeds. Thread-safe.
/// </summary>
internal sealed class LineQueue : IDisposable
{
    /// <summary>Linux writes this much to a pipe atomically, so an exit leaves no half of a shorter line.</summary>
    private const int BatchBytes = 4096;

    /// <summary>The bytes of an array's header and of its place in the queue.</summary>
    private const int LineOverhead = 64;

    /// <summary>Waking the thread and writing for each line costs more than making the line.</summary>
    private static readonly TimeSpan BatchDelay = TimeSpan.FromMilliseconds(5);

    private readonly Queue<Line> _lines = new();
    private readonly Dictionary<string, long> _dropped = [];
    private readonly Dictionary<string, long> _unreported = [];
    private readonly WriteBytes _write;
    private readonly Func<string, long, string> _notice;
    private readonly int _capacity;

    /// <summary>Includes the batch that is being written.</summary>
    private long _bytes;

    private long _batches;
    private int _queuedNotices;
    private bool _isClosed;
    private bool _isDisposed;

    /// <summary>A failed write has left part of a line. Only the writing thread uses it.</summary>
    private bool _isMidLine;

    /// <param name="capacity">In bytes. One line, and one notice for each category, may exceed it.</param>
    /// <param name="notice">Makes the line that says how many lines of a category were dropped.</param>
    public LineQueue(WriteBytes write, int capacity, Func<string, long, string> notice)
    {
        _write = write;
        _capacity = capacity;
        _notice = notice;
        BackgroundThread.Start("log writer", nice: 0, Run);
    }

    /// <summary>The lines of each category that have been dropped so far.</summary>
    public Dictionary<string, long> CountDropped()
    {
        lock (_lines)
            return new(_dropped);
    }

    /// <param name="text">With its line break. It is kept or dropped as a whole, and counts as one line.</param>
    /// <param name="isFrequent">The line may wait for <see cref="BatchDelay"/>, to share a write with others.</param>
    public void Add(string category, string text, bool isFrequent = false)
    {
        var line = new Line(category, Encoding.UTF8.GetBytes(text)) { IsFrequent = isFrequent };
        lock (_lines)
        {
            if (_isClosed)
                Count(line);
            else if (_bytes < _capacity)
                Enqueue(line);
            else
                Drop(line);
        }
    }

    /// <summary>Waits until the queue is empty, for as long as the stream keeps taking lines.</summary>
    /// <param name="maxPause">How long the stream may take none.</param>
    /// <returns>False if lines are left.</returns>
    public bool Flush(TimeSpan maxPause, TimeSpan limit)
    {
        var time = TimeProvider.System;
        var start = time.GetTimestamp();
        lock (_lines)
        {
            var seen = _batches;
            var deadline = maxPause;
            while (_bytes > 0)
            {
                var elapsed = time.GetElapsedTime(start);
                if (seen != _batches)
                {
                    seen = _batches;
                    deadline = elapsed + maxPause;
                }

                var left = (deadline < limit ? deadline : limit) - elapsed;
                if (left <= TimeSpan.Zero)
                    return false;
                Monitor.Wait(_lines, left);
            }

            return true;
        }
    }

    /// <summary>
    /// Replaces the waiting lines with notices of all unreported drops, and takes no more lines. A slow stream then
    /// needs one more write to learn what it has missed.
    /// </summary>
    /// <param name="lastCategory">The category whose notice, if it has one, is the last line.</param>
    public void Close(string lastCategory)
    {
        lock (_lines)
        {
            _isClosed = true;
            while (_lines.TryDequeue(out var line))
            {
                Release(line);
                Drop(line);
            }

            EnqueueNotices(lastCategory);
        }
    }

    /// <summary>Lets the thread end once the queue is empty.</summary>
    public void Dispose()
    {
        lock (_lines)
        {
            _isDisposed = true;
            Monitor.PulseAll(_lines);
        }
    }

    private void Run()
    {
        var batch = new List<Line>();
        var buffer = new ArrayBufferWriter<byte>(BatchBytes);
        while (TryTake(batch))
        {
            foreach (var line in batch)
                buffer.Write(line.Bytes);
            Settle(batch, Write(buffer.WrittenSpan));
            batch.Clear();
            buffer.ResetWrittenCount();
        }
    }

    private bool TryTake(List<Line> batch)
    {
        lock (_lines)
        {
            while (_lines.Count == 0 && !_isDisposed)
                Monitor.Wait(_lines);
            if (_bytes < BatchBytes && _lines.TryPeek(out var first) && first.IsFrequent)
                Monitor.Wait(_lines, BatchDelay);
            var size = 0;
            while (_lines.TryPeek(out var line) && (size == 0 || size + line.Bytes.Length <= BatchBytes))
            {
                batch.Add(_lines.Dequeue());
                size += line.Bytes.Length;
            }

            return batch.Count > 0;
        }
    }

    private int Write(ReadOnlySpan<byte> bytes)
    {
        if (_isMidLine && _write("\n"u8) == 0)
            return 0;
        var written = _write(bytes);
        _isMidLine = written > 0 && written < bytes.Length && bytes[written - 1] != '\n';
        return written;
    }

    private void Settle(List<Line> batch, int written)
    {
        lock (_lines)
        {
            var end = 0;
            foreach (var line in batch)
            {
                end += line.Bytes.Length;
                Release(line);
                if (end > written)
                    Drop(line);
            }

            // One round of notices at a time, or a slow reader would get little else.
            if (written == end && _queuedNotices == 0)
                EnqueueNotices();
            _batches++;
            Monitor.PulseAll(_lines);
        }
    }

    private void EnqueueNotices(string? lastCategory = null)
    {
        if (_unreported.Count == 0)
            return;
        foreach (var (category, count) in _unreported.OrderBy(drops => drops.Key == lastCategory))
            Enqueue(new Line(category, Encoding.UTF8.GetBytes(_notice(category, count)), count));
        _queuedNotices += _unreported.Count;
        _unreported.Clear();
    }

    private void Enqueue(Line line)
    {
        if (_bytes == 0)
            Monitor.PulseAll(_lines);
        _lines.Enqueue(line);
        _bytes += line.Cost;
    }

    private void Release(Line line)
    {
        _bytes -= line.Cost;
        if (line.IsNotice)
            _queuedNotices--;
    }

    private void Drop(Line line)
    {
        var category = line.Category;
        _unreported[category] = _unreported.GetValueOrDefault(category) + (line.IsNotice ? line.Reports : 1);
        if (!line.IsNotice)
            Count(line);
    }

    private void Count(Line dropped) => _dropped[dropped.Category] = _dropped.GetValueOrDefault(dropped.Category) + 1;

    /// <param name="Reports">For a notice, the number of dropped lines that it tells of.</param>
    private readonly record struct Line(string Category, byte[] Bytes, long Reports = 0)
    {
        public bool IsFrequent { get; init; }

        public bool IsNotice => Reports > 0;

        public int Cost => Bytes.Length + LineOverhead;
    }
}
