namespace KvNode.Replica.Partitions;

/// <summary>Requests that wait for a journal write of their key to end, or for its promise to be closed.</summary>
internal sealed class WaitingRequests(LateRequests late)
{
    private readonly Dictionary<Key, List<(ReplicaRequest Request, IActorRef Asker)>> _byKey = [];

    public void Add(ReplicaRequest request, IActorRef asker)
    {
        if (!_byKey.TryGetValue(request.Key, out var waiting))
            _byKey[request.Key] = waiting = [];
        // A key may stay blocked for as long as the disk is full, so the list grows only for requests that still count.
        if (waiting.Count == waiting.Capacity)
            DropLate(waiting);
        waiting.Add((request, asker));
    }

    /// <summary>
    /// Removes and returns the key's requests, in order of arrival. Prepares come last, and by ballot: so all replicas
    /// choose the same one, and it outbids none of the others.
    /// </summary>
    public IReadOnlyList<(ReplicaRequest Request, IActorRef Asker)> Take(Key key) =>
        _byKey.Count > 0 && _byKey.Remove(key, out var waiting)
            ? [.. waiting.OrderBy(one => (one.Request as PrepareReplica)?.Ballot ?? Version.None)]
            : [];

    public IEnumerable<(ReplicaRequest Request, IActorRef Asker)> TakeAll()
    {
        var all = _byKey.Values.SelectMany(waiting => waiting).ToList();
        _byKey.Clear();
        return all;
    }

    private void DropLate(List<(ReplicaRequest Request, IActorRef Asker)> waiting)
    {
        for (var dropped = waiting.RemoveAll(one => late.IsLate(one.Request)); dropped > 0; dropped--)
            late.CountDropped();
        // With as much room again, the cost of a search is spread over as many requests as it has looked at.
        waiting.EnsureCapacity(2 * waiting.Count);
    }
}
