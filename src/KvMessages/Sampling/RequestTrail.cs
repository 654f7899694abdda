namespace KvMessages.Sampling;

/// <summary>
/// Collects where a request's time goes, in case the request turns out slow. A connection reuses one trail for all its
/// requests, so that none allocates for this, and no two share a lock. Thread-safe: a batch has several coordinators.
/// </summary>
internal sealed class RequestTrail
{
    private readonly Lock _lock = new();
    private int _number;
    private Marks _marks;

    /// <summary>For the coordinators of the present request.</summary>
    public TrailRef Ref => new(this, _number);

    /// <summary>Forgets the last request, and whatever its coordinators may still report.</summary>
    public void Begin()
    {
        lock (_lock)
        {
            _number++;
            _marks = default;
        }
    }

    public void AddAdmission(TimeSpan wait)
    {
        lock (_lock)
            _marks.Admission += wait;
    }

    /// <summary>A wait for admission that only the requests of a busy key have.</summary>
    public void AddCrowd(TimeSpan wait)
    {
        lock (_lock)
            _marks.Crowd += wait;
    }

    public void AddBody(TimeSpan wait)
    {
        lock (_lock)
            _marks.Body += wait;
    }

    public Marks Read()
    {
        lock (_lock)
            return _marks;
    }

    /// <summary>A request's coordinators work side by side, so of each kind of wait only the longest counts.</summary>
    /// <param name="number">That of a <see cref="TrailRef"/>.</param>
    public void Add(int number, Key? key, in StoreWaits waits, IReadOnlyList<IReplicaNode> nodes)
    {
        lock (_lock)
        {
            if (number != _number)
                return;
            if (key is not null && waits.BusyKey + waits.Replicas > _marks.WaitOfKey)
                (_marks.Key, _marks.WaitOfKey) = (key, waits.BusyKey + waits.Replicas);
            if (waits.LongestSilence > _marks.LongestSilence)
                (_marks.LongestSilence, _marks.Awaited, _marks.Nodes) = (waits.LongestSilence, waits.Awaited, nodes);
            if (waits.BusyKey > _marks.BusyKey)
                _marks.BusyKey = waits.BusyKey;
            if (waits.Replicas > _marks.Replicas)
                _marks.Replicas = waits.Replicas;
        }
    }

    /// <param name="Key">The key that has waited longest, for <paramref name="WaitOfKey"/>.</param>
    /// <param name="Awaited">As <see cref="StoreWaits.Awaited"/>, in <paramref name="Nodes"/>.</param>
    internal record struct Marks(
        TimeSpan Admission, TimeSpan Crowd, TimeSpan Body, TimeSpan BusyKey, TimeSpan Replicas, Key? Key,
        TimeSpan WaitOfKey, TimeSpan LongestSilence, ReplicaSet Awaited, IReadOnlyList<IReplicaNode>? Nodes);
}

/// <summary>A trail, for as long as it serves one request. Report before replying. The default ignores all.</summary>
internal readonly record struct TrailRef(RequestTrail? Trail, int Number)
{
    /// <param name="key">Null unless the client has named it.</param>
    /// <param name="nodes">The list of <see cref="StoreWaits.Awaited"/>. It must not change afterwards.</param>
    public void Report(Key? key, in StoreWaits waits, IReadOnlyList<IReplicaNode> nodes) =>
        Trail?.Add(Number, key, waits, nodes);

    public void ReportBusyKey(TimeSpan wait) => Report(key: null, new() { BusyKey = wait }, []);
}
