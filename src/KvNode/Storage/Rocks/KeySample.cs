namespace KvNode.Storage.Rocks;

/// <summary>
/// A uniform sample of distinct keys: those whose hash ends in enough zeros. One more zero is needed whenever there are
/// too many (Wegman's adaptive sampling). Not thread-safe.
/// </summary>
internal sealed class KeySample
{
    public const int Capacity = 64;

    /// <summary>Only keys that were chosen for their hashes fill the sample at this weight.</summary>
    private const long MaxWeight = 1 << 20;

    private readonly HashSet<Key> _keys = [];

    public IReadOnlyCollection<Key> Keys => _keys;

    /// <summary>How many added keys each of <see cref="Keys"/> stands for; a power of two.</summary>
    public long Weight { get; private set; } = 1;

    public void Add(Key key)
    {
        if (!IsSampled(key) || _keys.Count > Capacity)
            return;
        _keys.Add(key);
        while (_keys.Count > Capacity && Weight < MaxWeight)
        {
            Weight *= 2;
            _keys.RemoveWhere(kept => !IsSampled(kept));
        }
    }

    /// <summary>By the low bits, since the high ones choose the partition.</summary>
    private bool IsSampled(Key key) => (key.Hash & (ulong)(Weight - 1)) == 0;
}
