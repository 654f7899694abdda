using KvMessages;
using KvMessages.Replica;
using KvMessages.Wire;

namespace KvNode.Replica;

/// <summary>
/// Batches writes for group commit: one group is committed while the next one gathers. Under load, groups are large and
/// many writes share the cost of a commit; a single write does not wait.
/// </summary>
/// <param name="maxGroup">The size limit of a group, in bytes; a single entry may exceed it.</param>
/// <param name="maxWaiting">The size limit of the queue, in bytes.</param>
internal sealed class WriteGroups(long maxGroup, long maxWaiting)
{
    /// <summary>Smaller groups get no delay: so few writers would idle the CPU waiting for each other.</summary>
    private const int Many = 8;

    private readonly Queue<JournalWrite> _waiting = [];
    private List<JournalWrite> _committing = [];
    private EntryGroup? _event;
    private long _bytes;

    /// <summary>The number of writes in the group just committed; <see cref="Next"/> resets it to 0.</summary>
    private int _former;

    public long WaitingBytes => _bytes;

    /// <summary>Why no write can be added; null while there is room.</summary>
    public string? Refusal => _bytes < maxWaiting ? null : $"{_bytes} bytes wait for the journal already";

    /// <summary>
    /// Whether to delay the next group briefly, because the writers of the previous group have just been answered and
    /// are about to write again.
    /// </summary>
    public bool MayGrow => _event is null && _former >= Many && _waiting.Count < _former;

    public void Add(JournalWrite write)
    {
        _waiting.Enqueue(write);
        _bytes += SizeOf(write.Entry);
    }

    /// <summary>Starts the next group; null if a commit is in progress or no write is waiting.</summary>
    public EntryGroup? Next()
    {
        if (_event is not null)
            return null;
        _former = 0;
        if (_waiting.Count == 0)
            return null;
        var size = 0L;
        while (_waiting.TryPeek(out var next) && (size == 0 || size + SizeOf(next.Entry) <= maxGroup))
        {
            size += SizeOf(next.Entry);
            _committing.Add(_waiting.Dequeue());
        }

        _bytes -= size;
        return _event = new EntryGroup([.. _committing.Select(write => write.Entry)]);
    }

    /// <summary>Ends the current commit, and returns its writes and its event.</summary>
    public (List<JournalWrite> Writes, EntryGroup Event) Committed()
    {
        var done = (_committing, _event!);
        _former = _committing.Count;
        (_committing, _event) = ([], null);
        return done;
    }

    /// <summary>Removes and returns all writes, both those being committed and those waiting.</summary>
    public List<JournalWrite> GiveUp()
    {
        List<JournalWrite> all = [.. _committing, .. _waiting];
        _waiting.Clear();
        (_committing, _event, _bytes) = ([], null, 0);
        return all;
    }

    private static int SizeOf(Entry entry) => entry.Key.Utf8.Length + EntryCodec.SizeOf(entry);
}
