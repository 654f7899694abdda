namespace KvNode.Lifecycle;

/// <summary>Times the journal's commits, which run one at a time. Any thread may read it.</summary>
internal sealed class CommitTimer(TimeProvider time)
{
    /// <summary>The time of a commit with fewer bytes is that of its sync.</summary>
    private const int Large = 8 << 10;

    private readonly Lock _lock = new();
    private long _startedAt;
    private bool _isRunning;
    private TimeSpan _last;
    private TimeSpan _sync;
    private (double Bytes, double Seconds) _written;

    /// <summary>What the latest large commits have reached, without their syncs. Infinite before the first.</summary>
    public double BytesPerSecond
    {
        get
        {
            lock (_lock)
                return _written.Seconds > 0 ? _written.Bytes / _written.Seconds : double.PositiveInfinity;
        }
    }

    /// <summary>The last commit's duration, or the running one's if that is longer, as on a disk that hangs.</summary>
    public TimeSpan Latest
    {
        get
        {
            lock (_lock)
            {
                var running = _isRunning ? time.GetElapsedTime(_startedAt) : TimeSpan.Zero;
                return running > _last ? running : _last;
            }
        }
    }

    public void Start()
    {
        lock (_lock)
        {
            _startedAt = time.GetTimestamp();
            _isRunning = true;
        }
    }

    /// <returns>The commit's duration.</returns>
    public TimeSpan Stop(long bytes)
    {
        lock (_lock)
        {
            _isRunning = false;
            _last = time.GetElapsedTime(_startedAt);
            if (bytes < Large || _last < _sync)
                _sync = _last;
            else
                _written = (_written.Bytes / 2 + bytes, _written.Seconds / 2 + (_last - _sync).TotalSeconds);
            return _last;
        }
    }
}
