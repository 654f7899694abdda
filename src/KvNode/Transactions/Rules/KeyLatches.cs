namespace KvNode.Transactions.Rules;

/// <summary>
/// Lets this node's transactions that share a key run in the order of arrival, unless both only read it. If they ran at
/// the same time, they would abort each other. A waiting transaction holds no intents, and safety never depends on this
/// order.
/// </summary>
internal sealed class KeyLatches
{
    private readonly Dictionary<Key, LinkedList<Latch>> _queues = [];

    /// <param name="start">Starts the transaction. Unless the ticket is ready at once, <see cref="Leave"/> returns this
    /// action when the transaction's turn comes.</param>
    public Ticket Enter(TransactionRequest request, Action start)
    {
        var ticket = new Ticket(start);
        foreach (var operation in request.Operations)
        {
            if (!_queues.TryGetValue(operation.Key, out var queue))
                _queues[operation.Key] = queue = [];
            var latch = queue.AddLast(new Latch(ticket, operation));
            latch.Value.IsGranted = MayGo(latch);
            ticket.Latches.Add(latch);
        }

        return ticket;
    }

    /// <summary>Removes a transaction, whether its turn has come or not. Further calls do nothing.</summary>
    /// <returns>The actions that start the transactions whose turn has come.</returns>
    public List<Action> Leave(Ticket ticket)
    {
        var starts = new List<Action>();
        foreach (var latch in ticket.Latches)
        {
            var (queue, next) = (latch.List!, latch.Next);
            queue.Remove(latch);
            if (queue.Count == 0)
                _queues.Remove(latch.Value.Operation.Key);
            if (next?.Value.IsGranted == false)
                Grant(next, starts);
        }

        ticket.Latches.Clear();
        return starts;
    }

    private static void Grant(LinkedListNode<Latch>? latch, List<Action> starts)
    {
        for (; latch is not null && MayGo(latch); latch = latch.Next)
        {
            latch.Value.IsGranted = true;
            if (latch.Value.Ticket.IsReady)
                starts.Add(latch.Value.Ticket.Start);
        }
    }

    private static bool MayGo(LinkedListNode<Latch> latch) => latch.Previous?.Value is not { } before
        || (before.IsGranted && !before.Operation.Writes && !latch.Value.Operation.Writes);

    internal sealed class Ticket(Action start)
    {
        public Action Start => start;

        public List<LinkedListNode<Latch>> Latches { get; } = [];

        public bool IsReady => Latches.TrueForAll(static latch => latch.Value.IsGranted);
    }

    internal sealed class Latch(Ticket ticket, TransactionOperation operation)
    {
        public Ticket Ticket => ticket;

        public TransactionOperation Operation => operation;

        public bool IsGranted { get; set; }
    }
}
