namespace KvMessages.Sampling;

/// <summary>Gives <see cref="RecentRefusals"/> its clock and its lock. Admitted requests never come here.</summary>
internal sealed class RefusalRecorder(TimeProvider time)
{
    private readonly Lock _lock = new();
    private readonly RecentRefusals _recent = new();
    private long _total;

    /// <summary>Since the node's start.</summary>
    public long Total => Interlocked.Read(ref _total);

    public void Add(string client, long cost)
    {
        Interlocked.Increment(ref _total);
        lock (_lock)
            _recent.Add(client, cost, time.GetElapsedTime(0));
    }

    /// <inheritdoc cref="RecentRefusals.OverloadAt"/>
    public RefusedWork? Overload()
    {
        lock (_lock)
            return _recent.OverloadAt(time.GetElapsedTime(0));
    }
}
