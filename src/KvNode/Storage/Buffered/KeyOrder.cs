namespace KvNode.Storage.Buffered;

/// <summary>
/// Keeps keys sorted lazily. Adding a key only appends it to a list, which the next range query merges in.
/// </summary>
internal sealed class KeyOrder
{
    private readonly List<Key> _added = [];
    private Key[] _sorted;
    private int _count;

    public KeyOrder(IEnumerable<Key> keys)
    {
        _sorted = [.. keys];
        _count = _sorted.Length;
        Array.Sort(_sorted);
    }

    /// <summary>Adds a key that is not present yet.</summary>
    public void Add(Key key) => _added.Add(key);

    /// <summary>Returns the keys of a range. The span is valid until another key is added.</summary>
    /// <param name="start">The first key.</param>
    /// <param name="afterStart">True to exclude the start key.</param>
    /// <param name="end">Excluded; null = to the end.</param>
    public ReadOnlySpan<Key> Range(Key start, bool afterStart, Key? end)
    {
        Insert();
        var keys = _sorted.AsSpan(0, _count);
        var first = IndexOf(start, _count, afterStart);
        var last = end is null ? _count : IndexOf(end, _count, after: false);
        return first < last ? keys[first..last] : [];
    }

    private void Insert()
    {
        if (_added.Count == 0)
            return;
        _added.Sort();
        if (_sorted.Length < _count + _added.Count)
            Array.Resize(ref _sorted, Math.Max(2 * _sorted.Length, _count + _added.Count));
        // Merge from the end, so the keys between two insertion points move once, as a block.
        var unmoved = _count;
        for (var left = _added.Count; left > 0; left--)
        {
            var index = IndexOf(_added[left - 1], unmoved, after: false);
            Array.Copy(_sorted, index, _sorted, index + left, unmoved - index);
            _sorted[index + left - 1] = _added[left - 1];
            unmoved = index;
        }

        _count += _added.Count;
        _added.Clear();
    }

    /// <summary>The key's index or insertion point among the first keys; optionally the index after a match.</summary>
    private int IndexOf(Key key, int count, bool after)
    {
        var index = Array.BinarySearch(_sorted, 0, count, key);
        return index < 0 ? ~index : after ? index + 1 : index;
    }
}
