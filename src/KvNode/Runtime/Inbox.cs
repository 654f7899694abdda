namespace KvNode.Runtime;

/// <summary>
/// Gathers items for an actor, which gets the inbox itself as one message for all that come until it takes them. So no
/// item waits for another. Thread-safe.
/// </summary>
internal sealed class Inbox<T>(IActorRef owner)
{
    private readonly Lock _lock = new();
    private List<T>? _items;

    public IActorRef Owner => owner;

    public void Add(T item)
    {
        bool isFirst;
        lock (_lock)
        {
            isFirst = _items is null;
            (_items ??= []).Add(item);
        }

        if (isFirst)
            owner.Tell(this, ActorRefs.NoSender);
    }

    /// <summary>The owner calls it once for each time that it gets the inbox.</summary>
    public List<T> Take()
    {
        lock (_lock)
        {
            var items = _items!;
            _items = null;
            return items;
        }
    }
}
