using Akka.Actor;
using KvMessages;

namespace KvNode.Ballots;

/// <summary>
/// Lets this node's requests for one key hold their ballots in turn, in the order of arrival. At the same time they
/// would only outbid each other. Thread-safe.
/// </summary>
internal sealed class KeyTurns
{
    private readonly Lock _lock = new();
    private readonly Dictionary<Key, LinkedList<IActorRef>> _queues = [];
    private long _arrivals;

    /// <summary>The <see cref="Turn.Number"/> of the last request that has entered a queue.</summary>
    public long Arrivals => Interlocked.Read(ref _arrivals);

    /// <summary>The actor is sent <see cref="YourTurn"/> when all before it have left.</summary>
    public Turn Enter(Key key, IActorRef actor)
    {
        var turn = new Turn(key, Interlocked.Increment(ref _arrivals), new LinkedListNode<IActorRef>(actor));
        bool isFirst;
        lock (_lock)
        {
            if (!_queues.TryGetValue(key, out var queue))
                _queues[key] = queue = [];
            queue.AddLast(turn.Place);
            isFirst = queue.Count == 1;
        }

        if (isFirst)
            actor.Tell(new YourTurn(Last: null));
        return turn;
    }

    /// <summary>Leaves the queue, whether the turn has come or not. Further calls do nothing.</summary>
    /// <param name="last">Is passed on to the next request.</param>
    public void Leave(Turn turn, Sighting? last)
    {
        IActorRef? next;
        lock (_lock)
        {
            if (turn.Place.List is not { } queue)
                return;
            next = turn.Place == queue.First ? turn.Place.Next?.Value : null;
            queue.Remove(turn.Place);
            if (queue.Count == 0)
                _queues.Remove(turn.Key);
        }

        next?.Tell(new YourTurn(last));
    }
}

internal sealed record Turn(Key Key, long Number, LinkedListNode<IActorRef> Place);

/// <param name="Last">What the requests before have last found out about the key.</param>
internal sealed record YourTurn(Sighting? Last) : INoSerializationVerificationNeeded;
