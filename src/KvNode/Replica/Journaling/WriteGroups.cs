using KvMessages.Wire;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Batches writes for group commit: one group is committed while the next one gathers. Under load, groups are large and
/// many writes share the cost of a commit; a single write does not wait.
/// </summary>
/// <param name="maxGroup">The size limit of a group on a quick disk, in bytes; a single entry may exceed it.</param>
/// <param name="maxWaiting">The size limit of the queue, in bytes.</param>
internal sealed class WriteGroups(long maxGroup, long maxWaiting)
{
    /// <summary>Smaller groups get no delay: so few writers would idle the CPU waiting for each other.</summary>
    private const int Many = 8;

    /// <summary>In bytes. Smaller values cost less to journal than to search for.</summary>
    private const int Large = 32 << 10;

    /// <summary>A disk that syncs three times a second would otherwise take only three large values a second.</summary>
    private const int SlowDiskFactor = 8;

    private static readonly TimeSpan SlowCommit = TimeSpan.FromMilliseconds(100);

    private readonly Queue<(JournalWrite Write, int Backlog)> _waiting = [];
    private List<JournalWrite> _committing = [];
    private EntryGroup? _event;
    private long _bytes;

    /// <summary>The key of the large value that was added last.</summary>
    private Key? _lastLarge;

    /// <summary>The number of writes in the group just committed; <see cref="Next"/> resets it to 0.</summary>
    private int _former;

    /// <summary>How long the last commit took.</summary>
    public TimeSpan CommitTime { get; set; }

    /// <summary>The waiting bytes, where large values that overwrite each other in a row count once.</summary>
    public long Backlog { get; private set; }

    /// <summary>Why no write can be added; null while there is room.</summary>
    public string? Refusal => _bytes < maxWaiting ? null : $"{_bytes} bytes are already queued for the journal";

    /// <summary>
    /// Whether to delay the next group briefly, because the writers of the previous group have just been answered and
    /// are about to write again.
    /// </summary>
    public bool MayGrow => _event is null && _former >= Many && _waiting.Count < _former;

    /// <summary>The entries that are being committed or waiting.</summary>
    public IEnumerable<Entry> Pending =>
        _committing.Concat(_waiting.Select(waiting => waiting.Write)).Select(write => write.Entry);

    public void Add(JournalWrite write)
    {
        var (size, isLarge) = (SizeOf(write.Entry), write.Entry.Value.Length >= Large);
        var backlog = isLarge && write.Entry.Key.Equals(_lastLarge) ? 0 : size;
        if (isLarge)
            _lastLarge = write.Entry.Key;
        _waiting.Enqueue((write, backlog));
        (_bytes, Backlog) = (_bytes + size, Backlog + backlog);
    }

    /// <summary>Starts the next group; null if a commit is in progress or no write is waiting.</summary>
    /// <param name="evenIfEmpty">Starts a group without entries if no write is waiting.</param>
    public EntryGroup? Next(bool evenIfEmpty = false)
    {
        if (_event is not null)
            return null;
        _former = 0;
        if (_waiting.Count == 0 && !evenIfEmpty)
            return null;
        var (entries, size) = (new List<Entry>(), 0L);
        var limit = CommitTime < SlowCommit ? maxGroup : SlowDiskFactor * maxGroup;
        while (_waiting.TryPeek(out var next))
        {
            var entry = next.Write.Entry;
            var overwritten = Overwritten(entries, entry);
            var others = size - (overwritten < 0 ? 0 : SizeOf(entries[overwritten]));
            if (others > 0 && others + SizeOf(entry) > limit)
                break;
            if (overwritten >= 0)
                entries.RemoveAt(overwritten);
            entries.Add(entry);
            size = others + SizeOf(entry);
            (_bytes, Backlog) = (_bytes - SizeOf(entry), Backlog - next.Backlog);
            _committing.Add(_waiting.Dequeue().Write);
        }

        return _event = new EntryGroup([.. entries]);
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
        List<JournalWrite> all = [.. _committing, .. _waiting.Select(waiting => waiting.Write)];
        _waiting.Clear();
        (_committing, _event, _bytes, Backlog) = ([], null, 0, 0);
        return all;
    }

    /// <summary>
    /// A group is applied at once, so nobody could read a value that it overwrites itself. Leaving such values out lets
    /// a replica catch up that has fallen behind the writers of one key.
    /// </summary>
    /// <returns>The index of the large value that this large value overwrites, or -1.</returns>
    private static int Overwritten(List<Entry> entries, Entry next)
    {
        for (var i = next.Value.Length < Large ? -1 : entries.Count - 1; i >= 0; i--)
        {
            if (entries[i].Value.Length >= Large && entries[i].Key.Equals(next.Key))
                return i;
        }

        return -1;
    }

    private static int SizeOf(Entry entry) => entry.Key.Utf8.Length + EntryCodec.SizeOf(entry);
}
