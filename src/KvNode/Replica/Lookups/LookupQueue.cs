using KvNode.Replica.Partitions;

namespace KvNode.Replica.Lookups;

/// <summary>
/// The lookups that wait for a <see cref="RowFinder"/>. Thread-safe.
/// </summary>
/// <remarks>
/// Any lookup may hang, so another finder is woken whenever one is left waiting. But only one is being woken at a
/// time, and a finder goes on until the queue is empty. So quick lookups share a few threads, and slow ones get many.
/// </remarks>
internal sealed class LookupQueue(LateRequests late)
{
    /// <summary>A shorter queue is not searched for late lookups.</summary>
    internal const int FirstSearch = 64;

    private readonly Lock _lock = new();
    private readonly Queue<DiskLookup> _waiting = [];

    /// <summary>The last one to fall idle is woken first, since its core's cache is the warmest.</summary>
    private readonly Stack<IActorRef> _idle = [];

    private bool _isWaking;
    private int _searchAt = FirstSearch;

    public void AddFinder(IActorRef finder)
    {
        lock (_lock)
            _idle.Push(finder);
    }

    public void Start(List<DiskLookup> lookups)
    {
        IActorRef? woken;
        lock (_lock)
        {
            foreach (var lookup in lookups)
            {
                lookup.IsStarted = true;
                _waiting.Enqueue(lookup);
            }

            if (_waiting.Count >= _searchAt)
                DropLate();
            woken = ChooseToWake();
        }

        woken?.Tell(new RowFinder.Wake(), ActorRefs.NoSender);
    }

    /// <param name="hasWoken">Whether this is the finder's first call since it was woken.</param>
    /// <returns>Null if none waits. The finder is then idle.</returns>
    public DiskLookup? Next(IActorRef finder, bool hasWoken)
    {
        IActorRef? woken;
        DiskLookup? next;
        lock (_lock)
        {
            _isWaking &= !hasWoken;
            if (!_waiting.TryDequeue(out next))
            {
                _idle.Push(finder);
                _searchAt = FirstSearch;
            }

            woken = ChooseToWake();
        }

        woken?.Tell(new RowFinder.Wake(), ActorRefs.NoSender);
        return next;
    }

    private IActorRef? ChooseToWake()
    {
        if (_waiting.Count == 0 || _isWaking || !_idle.TryPop(out var finder))
            return null;
        _isWaking = true;
        return finder;
    }

    /// <summary>While a disk hangs, the queue grows only for requests that still count.</summary>
    private void DropLate()
    {
        for (var left = _waiting.Count; left > 0; left--)
        {
            var lookup = _waiting.Dequeue();
            if (lookup.Requests.All(one => late.IsLate(one.Request)))
                lookup.Return(row: null);
            else
                _waiting.Enqueue(lookup);
        }

        // With as much room again, the cost of a search is spread over as many lookups as it has looked at.
        _searchAt = Math.Max(FirstSearch, 2 * _waiting.Count);
    }
}
