namespace KvHttp.Load;

/// <summary>
/// Orders waiting requests so that each flow gets the same cost served, however much it offers (start-time fair
/// queueing: Goyal, Vin and Cheng, 1996). A flow that begins to wait is next, unless it has just had its turn.
/// </summary>
internal sealed class FlowQueue<TRequest>
{
    private readonly PriorityQueue<Line, (long Served, long Order)> _turns = new();
    private long _served;
    private long _order;

    public int Count { get; private set; }

    public IEnumerable<LinkedListNode<TRequest>> Places()
    {
        foreach (var (line, _) in _turns.UnorderedItems)
        {
            for (var place = line.Requests.First; place is not null; place = place.Next)
                yield return place;
        }
    }

    public LinkedListNode<TRequest> Add(Line line, TRequest request)
    {
        if (!line.HasTurn)
        {
            line.HasTurn = true;
            line.Served = Math.Max(line.Served, _served);
            _turns.Enqueue(line, (line.Served, _order++));
        }

        Count++;
        return line.Requests.AddLast(request);
    }

    /// <returns>The line whose turn it is; null if no request waits.</returns>
    public Line? Next()
    {
        while (_turns.TryPeek(out var line, out var place))
        {
            if (line.Requests.Count == 0)
                _turns.Dequeue().HasTurn = false;
            else if (place.Served != line.Served)
                _turns.DequeueEnqueue(line, (line.Served, _order++));
            else
                return line;
        }

        return null;
    }

    /// <param name="cost">What the line is charged; 0 if the request has not used its turn.</param>
    public void Remove(Line line, LinkedListNode<TRequest> request, long cost)
    {
        line.Requests.Remove(request);
        Count--;
        if (cost == 0)
            return;
        _served = line.Served;
        line.Served += cost;
    }

    /// <summary>The waiting requests of one flow, the oldest first.</summary>
    internal sealed class Line
    {
        public LinkedList<TRequest> Requests { get; } = [];

        public long Served { get; set; }

        public bool HasTurn { get; set; }
    }
}
