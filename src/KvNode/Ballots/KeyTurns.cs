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

    /// <summary>The actor is sent <see cref="YourTurn"/> when all before it have left.</summary>
    /// <returns>Leaves the queue, whether the turn has come or not. Further calls do nothing.</returns>
    public Action Enter(Key key, IActorRef actor)
    {
        var place = new LinkedListNode<IActorRef>(actor);
        bool isFirst;
        lock (_lock)
        {
            if (!_queues.TryGetValue(key, out var queue))
                _queues[key] = queue = [];
            queue.AddLast(place);
            isFirst = queue.Count == 1;
        }

        if (isFirst)
            actor.Tell(YourTurn.Instance);
        return () => Leave(key, place)?.Tell(YourTurn.Instance);
    }

    /// <returns>The actor whose turn begins.</returns>
    private IActorRef? Leave(Key key, LinkedListNode<IActorRef> place)
    {
        lock (_lock)
        {
            if (place.List is not { } queue)
                return null;
            var next = place == queue.First ? place.Next?.Value : null;
            queue.Remove(place);
            if (queue.Count == 0)
                _queues.Remove(key);
            return next;
        }
    }
}

internal sealed class YourTurn : INoSerializationVerificationNeeded
{
    public static readonly YourTurn Instance = new();
}
