using KvMessages;
using KvMessages.Client;

namespace KvNode.Transactions.Rules;

/// <summary>
/// Lets this node's transactions that share a key run in the order of arrival, unless both only read it. At the same
/// time they would abort each other. Those that wait hold no intents, and safety never rests on the order.
/// </summary>
internal sealed class KeyLatches
{
    private readonly Dictionary<Key, LinkedList<Place>> _queues = [];

    /// <param name="start">Is returned by <see cref="Leave"/> when its turn comes, unless it is ready now.</param>
    public Rival Enter(TransactionRequest request, Action start)
    {
        var rival = new Rival(start);
        foreach (var operation in request.Operations)
        {
            if (!_queues.TryGetValue(operation.Key, out var queue))
                _queues[operation.Key] = queue = [];
            var place = queue.AddLast(new Place(rival, operation));
            place.Value.IsGranted = MayGo(place);
            rival.Places.Add(place);
        }

        return rival;
    }

    /// <summary>Removes a transaction, whether its turn has come or not. Further calls do nothing.</summary>
    /// <returns>What starts those whose turn has come.</returns>
    public List<Action> Leave(Rival rival)
    {
        var starts = new List<Action>();
        foreach (var place in rival.Places)
        {
            var (queue, next) = (place.List!, place.Next);
            queue.Remove(place);
            if (queue.Count == 0)
                _queues.Remove(place.Value.Operation.Key);
            if (next?.Value.IsGranted == false)
                Grant(next, starts);
        }

        rival.Places.Clear();
        return starts;
    }

    private static void Grant(LinkedListNode<Place>? place, List<Action> starts)
    {
        for (; place is not null && MayGo(place); place = place.Next)
        {
            place.Value.IsGranted = true;
            if (place.Value.Rival.IsReady)
                starts.Add(place.Value.Rival.Start);
        }
    }

    private static bool MayGo(LinkedListNode<Place> place) => place.Previous?.Value is not { } before
        || (before.IsGranted && !before.Operation.Writes && !place.Value.Operation.Writes);

    internal sealed class Rival(Action start)
    {
        public Action Start => start;

        public List<LinkedListNode<Place>> Places { get; } = [];

        public bool IsReady => Places.TrueForAll(static place => place.Value.IsGranted);
    }

    internal sealed class Place(Rival rival, TransactionOperation operation)
    {
        public Rival Rival => rival;

        public TransactionOperation Operation => operation;

        public bool IsGranted { get; set; }
    }
}
