namespace KvNode.Peers.Links;

/// <summary>
/// The large writes that wait until a peer has memory for them. No coordinator knows what the others send there, and
/// a refusal would leave a write's outcome unknown. The wait slows the coordinator's admission instead.
/// </summary>
/// <param name="limit">The most bytes of values that may wait.</param>
internal sealed class DeferredWrites(long limit)
{
    private readonly PriorityQueue<(WriteReplica Write, IActorRef Asker), TimeSpan> _waiting = new();
    private long _bytes;

    public bool IsEmpty => _waiting.Count == 0;

    public IEnumerable<IActorRef> Askers => _waiting.UnorderedItems.Select(item => item.Element.Asker);

    public bool TryAdd(WriteReplica write, IActorRef asker)
    {
        if (_bytes + write.Entry.Value.Length > limit)
            return false;
        _bytes += write.Entry.Value.Length;
        _waiting.Enqueue((write, asker), write.Deadline);
        return true;
    }

    /// <summary>Removes the most urgent write, and all whose deadline has passed.</summary>
    public (WriteReplica Write, IActorRef Asker)? Take(TimeSpan now)
    {
        while (_waiting.TryDequeue(out var next, out var deadline))
        {
            _bytes -= next.Write.Entry.Value.Length;
            if (now < deadline)
                return next;
        }

        return null;
    }
}
