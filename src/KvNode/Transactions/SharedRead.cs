using KvMessages.Client;

namespace KvNode.Transactions;

/// <summary>
/// Keeps one read of a key in flight, for all who have asked before it began. So every answer is as fresh as that of
/// a read of one's own. Thread-safe.
/// </summary>
/// <param name="read">Takes the read's deadline, and calls back once.</param>
internal sealed class SharedRead(Action<TimeSpan, Action<ClientReply>> read)
{
    private readonly Lock _lock = new();
    private List<(TimeSpan Until, Action<ClientReply> Then)> _next = [];
    private bool _isReading;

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
            ReadNext();
            sharers.ForEach(sharer => sharer.Then(reply));
        });
    }
}
