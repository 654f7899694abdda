namespace KvNode.Ballots;

/// <summary>
/// Lets this node's requests for one key hold their ballots in turn, in the order of arrival. If they ran at the same
/// time, they would only outbid each other. An increment may be served early, in the <see cref="IncrementGroup"/> of an
/// increment ahead of it; that delays no request between the two. Thread-safe.
/// </summary>
internal sealed class KeyQueues
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Key, LinkedList<Turn>> _queues = [];
    private long _arrivals;

    /// <summary>The <see cref="Turn.Number"/> of the last request that has entered a queue.</summary>
    public long Arrivals => Interlocked.Read(ref _arrivals);

    /// <param name="until">The request's deadline.</param>
    /// <param name="tell">Gets <see cref="YourTurn"/> when all before it have left, or <see cref="YourReply"/>.</param>
    public Turn Enter(ClientRequest request, TimeSpan until, Action<object> tell)
    {
        Turn turn;
        lock (_lock)
        {
            if (!_queues.TryGetValue(request.Key, out var queue))
                _queues[request.Key] = queue = [];
            turn = new Turn(request, Interlocked.Increment(ref _arrivals), until, tell);
            queue.AddLast(turn.ListNode);
            if (queue.Count > 1)
                return turn;
        }

        tell(new YourTurn(Last: null));
        return turn;
    }

    /// <summary>Leaves the queue, whether the turn has come or not. Further calls do nothing.</summary>
    /// <param name="last">Is passed on to the next request.</param>
    public void Leave(Turn turn, Observation? last)
    {
        Turn? next;
        lock (_lock)
        {
            if (turn.ListNode.List is not { } queue)
                return;
            next = turn.ListNode == queue.First ? turn.ListNode.Next?.Value : null;
            queue.Remove(turn.ListNode);
            if (queue.Count == 0)
                _queues.Remove(turn.Request.Key);
        }

        next?.Tell(new YourTurn(last));
    }

    /// <summary>The last deadline of the increments that the leader could take now.</summary>
    public TimeSpan LastDeadline(Turn leader)
    {
        lock (_lock)
            return IncrementsWith(leader).Append(leader).Max(turn => turn.Until);
    }

    /// <summary>
    /// Takes the key's increments whose deadlines are after <paramref name="doneAt"/>, in order. They stay in the
    /// queue.
    /// </summary>
    public IReadOnlyList<Turn> TakeIncrements(Turn leader, TimeSpan doneAt)
    {
        lock (_lock)
        {
            var taken = IncrementsWith(leader).Where(turn => turn.Until > doneAt).ToList();
            taken.ForEach(turn => turn.IsTaken = true);
            return taken;
        }
    }

    public void PutBack(IEnumerable<Turn> taken)
    {
        lock (_lock)
        {
            foreach (var turn in taken)
                turn.IsTaken = false;
        }
    }

    /// <summary>Keeps an increment out of all further groups.</summary>
    /// <returns>False if it is in a group now, and so may be applied.</returns>
    public bool Withdraw(Turn turn)
    {
        lock (_lock)
        {
            turn.IsWithdrawn = true;
            return !turn.IsTaken;
        }
    }

    /// <summary>Removes an increment that its leader has an answer for.</summary>
    public void Dismiss(Turn member, ClientReply reply)
    {
        lock (_lock)
        {
            if (member.ListNode.List is not { } queue)
                return;
            queue.Remove(member.ListNode);
        }

        member.Tell(new YourReply(reply));
    }

    private static IEnumerable<Turn> IncrementsWith(Turn leader) =>
        leader.ListNode.List!.Where(turn => turn is { Request: AddEntity, IsTaken: false, IsWithdrawn: false });
}

/// <param name="Last">What the requests before have last found out about the key.</param>
internal sealed record YourTurn(Observation? Last);

internal sealed record YourReply(ClientReply Reply);
