namespace KvNode.Transactions;

/// <summary>
/// Lets callers share the reads of one key, with at most one read in flight. A caller never joins a read that has
/// already begun, so its answer is as fresh as if it had read alone. Thread-safe.
/// </summary>
/// <param name="read">Takes the read's deadline, and calls back once.</param>
internal sealed class SharedRead(Action<TimeSpan, Action<ClientReply>> read)
{
    private readonly Lock _lock = new();
    private List<(TimeSpan Until, Action<ClientReply> Then)> _next = [];
    private bool _isReading;
    private volatile Stored? _last;

    /// <summary>The answer to the last read that has succeeded.</summary>
    public Stored? Last => _last;

    public void Join(TimeSpan until, Action<ClientReply> then)
    {
        lock (_lock)
        {
            _next.Add((until, then));
            if (_isReading)
                return;
            _isReading = true;
        }

        ReadNext();
    }

    private void ReadNext()
    {
        List<(TimeSpan Until, Action<ClientReply> Then)> sharers;
        lock (_lock)
        {
            (sharers, _next, _isReading) = (_next, [], _next.Count > 0);
            if (!_isReading)
                return;
        }

        read(sharers.Max(sharer => sharer.Until), reply =>
        {
            _last = reply as Stored ?? _last;
            ReadNext();
            sharers.ForEach(sharer => sharer.Then(reply));
        });
    }
}
