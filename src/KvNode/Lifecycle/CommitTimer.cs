namespace KvNode.Lifecycle;

/// <summary>Times the journal's commits, which run one at a time. Any thread may read it.</summary>
internal sealed class CommitTimer(TimeProvider time)
{
    private readonly Lock _lock = new();
    private long _startedAt;
    private bool _isRunning;
    private TimeSpan _last;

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
    public TimeSpan Stop()
    {
        lock (_lock)
        {
            _isRunning = false;
            _last = time.GetElapsedTime(_startedAt);
            return _last;
        }
    }
}
