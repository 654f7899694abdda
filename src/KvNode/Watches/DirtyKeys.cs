using KvMessages;
using KvMessages.Replica;

namespace KvNode.Watches;

/// <summary>
/// The keys that one watch has to read. It reads them in rounds, while new reports merge and wait for the next. So a
/// key has one read at a time, and a round ends however fast the writers are.
/// </summary>
internal sealed class DirtyKeys
{
    /// <summary>The bytes that a key takes besides its text, roughly.</summary>
    private const int Overhead = 320;

    private Dictionary<Key, DirtyKey> _waiting = [];
    private Queue<DirtyKey> _round = [];

    public int Waiting => _waiting.Count;

    public int Reading { get; private set; }

    public bool IsRoundOver => _round.Count == 0 && Reading == 0;

    public long Bytes { get; private set; }

    public DirtyKey Add(Key key)
    {
        if (_waiting.TryGetValue(key, out var dirty))
            return dirty;
        Bytes += SizeOf(key);
        return _waiting[key] = new DirtyKey(key);
    }

    /// <summary>Only once the last round is over.</summary>
    public void BeginRound() => (_round, _waiting) = (new Queue<DirtyKey>(_waiting.Values), []);

    /// <summary>The next key of the round, which must come back through <see cref="Return"/>; null = none.</summary>
    public DirtyKey? Take()
    {
        if (!_round.TryDequeue(out var dirty))
            return null;
        Reading++;
        return dirty;
    }

    public void Return(DirtyKey dirty, bool isSettled)
    {
        Reading--;
        if (isSettled)
            Bytes -= SizeOf(dirty.Key);
        else
            _round.Enqueue(dirty);
    }

    /// <summary>Spares the next round a key whose other replicas have only reported what was just delivered.</summary>
    public void Drop(Change delivered)
    {
        if (_waiting.GetValueOrDefault(delivered.Key)?.IsSettledBy(delivered) == true && _waiting.Remove(delivered.Key))
            Bytes -= SizeOf(delivered.Key);
    }

    private static int SizeOf(Key key) => key.Utf8.Length + Overhead;
}
