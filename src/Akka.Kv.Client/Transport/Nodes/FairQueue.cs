namespace Akka.Kv.Client.Transport.Nodes;

/// <summary>
/// A queue in which the prefixes of keys take turns, level by level: <c>health</c> is next or next but one, however
/// many keys wait under <c>cache/</c>. A prefix ends at any character but a letter or digit. Not for concurrent use.
/// </summary>
internal sealed class FairQueue<T>
{
    /// <summary>Each level may cost a queue for every item.</summary>
    private const int Levels = 3;

    private readonly Queue<T> _items = new();
    private readonly Dictionary<string, FairQueue<T>> _groups = new(StringComparer.Ordinal);

    /// <summary>The groups that have items. Null stands for the items without a further prefix.</summary>
    private readonly Queue<string?> _turns = new();

    public bool IsEmpty => _turns.Count == 0;

    public void Enqueue(string key, T item) => Enqueue(key, item, Levels);

    /// <exception cref="InvalidOperationException">It is empty.</exception>
    public T Dequeue()
    {
        if (_turns.Dequeue() is not { } prefix)
        {
            if (_items.Count > 1)
                _turns.Enqueue(null);
            return _items.Dequeue();
        }

        var group = _groups[prefix];
        var item = group.Dequeue();
        if (group.IsEmpty)
            _groups.Remove(prefix);
        else
            _turns.Enqueue(prefix);
        return item;
    }

    private void Enqueue(string key, T item, int levels)
    {
        var length = key.TakeWhile(char.IsLetterOrDigit).Count();
        if (levels == 0 || length == key.Length)
        {
            if (_items.Count == 0)
                _turns.Enqueue(null);
            _items.Enqueue(item);
            return;
        }

        var prefix = key[..length];
        if (!_groups.TryGetValue(prefix, out var group))
        {
            _groups[prefix] = group = new();
            _turns.Enqueue(prefix);
        }

        group.Enqueue(key[(length + 1)..], item, levels - 1);
    }
}
