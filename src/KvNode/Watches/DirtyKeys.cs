namespace KvNode.Watches;

/// <summary>
/// The keys that one watch has to read. It reads them in rounds, while new reports merge and wait for the next. So a
/// key has one read at a time, and a round ends however fast the writers are.
/// </summary>
internal sealed class DirtyKeys
{
    /// <summary>The bytes that a key takes besides its text, roughly.</summary>
    private const int Overhead = 320;

    private KeySet _waiting = new();
    private KeySet _found = new();
    private Queue<DirtyKey> _round = [];
    private long _roundBytes;

    public int Waiting => _waiting.Keys.Count;

    public long WaitingBytes => _waiting.Bytes;

    public int Found => _found.Keys.Count;

    public long FoundBytes => _found.Bytes;

    public long Bytes => WaitingBytes + FoundBytes + _roundBytes;

    public bool IsEmpty => Bytes == 0;

    public int Reading { get; private set; }

    public bool HasUnread => _round.Count > 0;

    /// <summary>Whether the round's next key has a small value, also by the reports that have come since.</summary>
    public bool IsNextSmall => _round.Peek() is { IsSmall: true } next
        && _waiting.Keys.GetValueOrDefault(next.Key)?.IsSmall != false;

    public bool IsRoundOver => !HasUnread && Reading == 0;

    public DirtyKey Add(Key key) => _waiting.Add(key);

    /// <summary>Adds a key of a <see cref="Backfill"/>, which <see cref="DropWaiting"/> leaves alone.</summary>
    public DirtyKey AddFound(Key key) => _found.Add(key);

    public void DropWaiting() => _waiting = new KeySet();

    /// <summary>Only once the last round is over.</summary>
    public void BeginRound(bool takesWaiting)
    {
        if (takesWaiting && Found == 0)
        {
            _found = _waiting;
            DropWaiting();
        }
        else if (takesWaiting)
        {
            foreach (var (key, dirty) in _waiting.Keys)
                _found.Add(key).Add(dirty);
            DropWaiting();
        }

        _round = new Queue<DirtyKey>(_found.Keys.Values);
        _roundBytes = _found.Bytes;
        _found = new KeySet();
    }

    /// <summary>The next key of the round, which must come back through <see cref="Return"/>.</summary>
    public DirtyKey Take()
    {
        Reading++;
        return _round.Dequeue();
    }

    public void Return(DirtyKey dirty, bool isSettled)
    {
        Reading--;
        if (isSettled)
            _roundBytes -= SizeOf(dirty.Key);
        else
            _round.Enqueue(dirty);
    }

    /// <summary>Spares the next round a key whose other replicas have only reported what was just delivered.</summary>
    public void Drop(Change delivered)
    {
        _waiting.Drop(delivered);
        _found.Drop(delivered);
    }

    private static int SizeOf(Key key) => key.Utf8.Length + Overhead;

    private sealed class KeySet
    {
        public Dictionary<Key, DirtyKey> Keys { get; } = [];

        public long Bytes { get; private set; }

        public DirtyKey Add(Key key)
        {
            if (Keys.TryGetValue(key, out var dirty))
                return dirty;
            Bytes += SizeOf(key);
            return Keys[key] = new DirtyKey(key);
        }

        public void Drop(Change delivered)
        {
            if (Keys.GetValueOrDefault(delivered.Key)?.IsSettledBy(delivered) == true && Keys.Remove(delivered.Key))
                Bytes -= SizeOf(delivered.Key);
        }
    }
}
