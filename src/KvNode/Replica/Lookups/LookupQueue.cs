using KvNode.Replica.Partitions;

namespace KvNode.Replica.Lookups;

/// <summary>The lookups that wait for a <see cref="RowFinder"/>. Thread-safe.</summary>
/// <remarks>
/// Any lookup may hang, so another finder is woken whenever one is left waiting. But only one is being woken at a
/// time, and a finder goes on until the queue is empty. So quick lookups share a few threads, and slow ones get many.
/// </remarks>
internal sealed class LookupQueue(LateRequests late)
{
    /// <summary>A shorter queue is not searched for late lookups.</summary>
    internal const int FirstSearch = 64;

    /// <summary>
    /// No lookup begins while this many bytes of rows wait for the replicas. The memory budget counts a value only once
    /// its asker has it, and the finders would outrun the one actor.
    /// </summary>
    internal const int MaxReturned = 2 << 20;

    private readonly Lock _lock = new();
    private readonly Queue<DiskLookup> _waiting = [];

    /// <summary>The last one to fall idle is woken first, since its core's cache is the warmest.</summary>
    private readonly Stack<IActorRef> _idle = [];

    private long _returned;
    private IActorRef? _waking;
    private int _searchAt = FirstSearch;

    private bool HasWork => _waiting.Count > 0 && _returned < MaxReturned;

    /// <summary>The finder is idle: it is new, or has been restarted and may have lost its wake-up.</summary>
    public void AddFinder(IActorRef finder)
    {
        IActorRef? woken;
        lock (_lock)
        {
            if (finder.Equals(_waking))
                _waking = null;
            if (!_idle.Contains(finder))
                _idle.Push(finder);
            woken = ChooseToWake();
        }

        woken?.Tell(new RowFinder.Wake(), ActorRefs.NoSender);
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
    /// <returns>Null if none may begin. The finder is then idle.</returns>
    public DiskLookup? Next(IActorRef finder, bool hasWoken)
    {
        IActorRef? woken;
        DiskLookup? next;
        lock (_lock)
        {
            if (hasWoken)
            {
                // A wake-up from before the finder's restart.
                if (!finder.Equals(_waking))
                    return null;
                _waking = null;
            }

            next = HasWork ? _waiting.Dequeue() : null;
            if (next is null)
                _idle.Push(finder);
            if (_waiting.Count == 0)
                _searchAt = FirstSearch;
            woken = ChooseToWake();
        }

        woken?.Tell(new RowFinder.Wake(), ActorRefs.NoSender);
        return next;
    }

    /// <summary>Reads the row, unless nobody waits for it any more, and sends the lookup back.</summary>
    public void Run(DiskLookup lookup, Func<DiskLookup, FoundRow> find)
    {
        var row = IsLate(lookup) ? null : find(lookup);
        lock (_lock)
            _returned += SizeOf(row);
        lookup.Return(row);
    }

    /// <summary>The replicas have got the lookup back.</summary>
    public void OnReturned(DiskLookup lookup)
    {
        IActorRef? woken;
        lock (_lock)
        {
            _returned -= SizeOf(lookup.Row);
            woken = ChooseToWake();
        }

        woken?.Tell(new RowFinder.Wake(), ActorRefs.NoSender);
    }

    private static int SizeOf(FoundRow? row) => row?.Entry?.Value.Length ?? 0;

    private bool IsLate(DiskLookup lookup) => lookup.Requests.All(one => late.IsLate(one.Request));

    private IActorRef? ChooseToWake()
    {
        if (!HasWork || _waking is not null || !_idle.TryPop(out var finder))
            return null;
        return _waking = finder;
    }

    /// <summary>While a disk hangs, the queue grows only for requests that still count.</summary>
    private void DropLate()
    {
        for (var left = _waiting.Count; left > 0; left--)
        {
            var lookup = _waiting.Dequeue();
            if (IsLate(lookup))
                lookup.Return(row: null);
            else
                _waiting.Enqueue(lookup);
        }

        // With as much room again, the cost of a search is spread over as many lookups as it has looked at.
        _searchAt = Math.Max(FirstSearch, 2 * _waiting.Count);
    }
}
