using KvMessages.Wire;
using KvNode.Lifecycle;
using KvNode.Logging;

namespace KvNode.Replica.Journaling;

/// <summary>
/// Batches writes for group commit: one group is committed while the next one gathers. Under load, groups are large and
/// many writes share the cost of a commit; a single write does not wait.
/// </summary>
/// <param name="maxGroup">The size limit of a group on a quick disk, in bytes; a single entry may exceed it.</param>
/// <param name="maxWaiting">The size limit of the queue, in bytes.</param>
internal sealed class WriteGroups(long maxGroup, long maxWaiting, NodeLimits limits, IShortages? shortages = null)
{
    /// <summary>Smaller groups get no delay: so few writers would idle the CPU waiting for each other.</summary>
    private const int Many = 8;

    /// <summary>A disk that syncs three times a second would otherwise take only three large values a second.</summary>
    private const int SlowDiskFactor = 8;

    /// <summary>The extra commits for small writes thus take at most a fifth of the disk's time.</summary>
    private const int SyncsPerLargeCommit = 4;

    private static readonly TimeSpan SlowCommit = TimeSpan.FromMilliseconds(100);

    /// <summary>During a stall, deadlines pass all the time, and each search goes through the whole queue.</summary>
    private static readonly TimeSpan SearchInterval = TimeSpan.FromMilliseconds(50);

    private readonly Queue<JournalWrite> _waiting = [];
    private List<JournalWrite> _committing = [];
    private EntryGroup? _event;
    private long _bytes;
    private TimeSpan _nextSearch;
    private TimeSpan _smallCommitTime;
    private bool _wasSmall;

    /// <summary>The number of writes in the group just committed; <see cref="Next"/> resets it to 0.</summary>
    private int _former;

    /// <summary>How long the last commit took.</summary>
    public TimeSpan CommitTime { get; set; }

    /// <summary>
    /// Whether to delay the next group briefly, because the writers of the previous group have just been answered and
    /// are about to write again.
    /// </summary>
    public bool MayGrow => _event is null && _former >= Many && _waiting.Count < _former;

    /// <summary>The entries that are being committed or waiting.</summary>
    public IEnumerable<Entry> Pending => _committing.Concat(_waiting).Select(write => write.Entry);

    /// <summary>
    /// Whether the last commit was slow because of its large values, and not of its sync. A commit of only the small
    /// writes then costs little, and spares a lease's renewal the wait for the next large ones.
    /// </summary>
    private bool AreLargeValuesSlow => CommitTime >= SlowCommit && CommitTime > SyncsPerLargeCommit * _smallCommitTime;

    /// <summary>Why no write of the key can be added; null while there is room.</summary>
    public string? Refusal(Key key)
    {
        var isFull = _bytes >= maxWaiting;
        return shortages?.JournalRefuses(key, Pending, isFull) ?? isFull
            ? $"{_bytes} bytes are already queued for the journal"
            : null;
    }

    public void Add(JournalWrite write)
    {
        _waiting.Enqueue(write);
        _bytes += SizeOf(write.Entry);
    }

    /// <summary>Removes and returns the waiting writes whose deadline has passed; null if it finds none.</summary>
    public List<JournalWrite>? TakeLate(TimeSpan now)
    {
        if (now < _nextSearch)
            return null;
        _nextSearch = now + SearchInterval;
        List<JournalWrite>? late = null;
        for (var left = _waiting.Count; left > 0; left--)
        {
            var write = _waiting.Dequeue();
            if (now < write.Deadline)
            {
                _waiting.Enqueue(write);
                continue;
            }

            (late ??= []).Add(write);
            _bytes -= SizeOf(write.Entry);
        }

        return late;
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
        if (_wasSmall)
            _smallCommitTime = CommitTime;
        var entries = AreLargeValuesSlow && TakeSmall() is { Count: > 0 } small ? small : TakeOldest();
        _wasSmall = AreSmall(entries);
        return _event = new EntryGroup([.. entries]);
    }

    /// <summary>Ends the current commit, and returns its writes and its event.</summary>
    public (List<JournalWrite> Writes, EntryGroup Event) Committed()
    {
        var done = (_committing, _event!);
        _former = _committing.Count;
        _committing = [];
        _event = null;
        return done;
    }

    /// <summary>Removes and returns all writes, both those being committed and those waiting.</summary>
    public List<JournalWrite> GiveUp()
    {
        List<JournalWrite> all = [.. _committing, .. TakeWaiting()];
        _committing = [];
        _event = null;
        return all;
    }

    /// <summary>Removes and returns the writes that have not been sent to the log.</summary>
    public List<JournalWrite> TakeWaiting()
    {
        List<JournalWrite> waiting = [.. _waiting];
        _waiting.Clear();
        _bytes = 0;
        return waiting;
    }

    private List<Entry> TakeOldest()
    {
        var entries = new List<Entry>();
        var size = 0L;
        var limit = CommitTime < SlowCommit ? maxGroup : SlowDiskFactor * maxGroup;
        while (_waiting.TryPeek(out var next))
        {
            var entry = next.Entry;
            var overwritten = Overwritten(entries, entry);
            var others = size - (overwritten < 0 ? 0 : SizeOf(entries[overwritten]));
            if (others > 0 && others + SizeOf(entry) > limit)
                break;
            if (overwritten >= 0)
            {
                RarePaths.Note(RarePath.OverwrittenInGroup);
                entries.RemoveAt(overwritten);
            }

            entries.Add(entry);
            size = others + SizeOf(entry);
            _bytes -= SizeOf(entry);
            _committing.Add(_waiting.Dequeue());
        }

        return entries;
    }

    /// <summary>Takes the small writes out of turn. The writes of each partition keep their order.</summary>
    private List<Entry> TakeSmall()
    {
        var entries = new List<Entry>();
        var size = 0L;
        var heldBack = new HashSet<int>();
        for (var left = _waiting.Count; left > 0; left--)
        {
            var write = _waiting.Dequeue();
            var entry = write.Entry;
            if (!IsSmall(entry) || size + SizeOf(entry) > maxGroup || heldBack.Contains(entry.Key.Partition))
            {
                heldBack.Add(entry.Key.Partition);
                _waiting.Enqueue(write);
                continue;
            }

            entries.Add(entry);
            size += SizeOf(entry);
            _committing.Add(write);
        }

        _bytes -= size;
        return entries;
    }

    /// <summary>
    /// A group is applied at once, so nobody could read a value that it overwrites itself. Leaving such values out lets
    /// a replica catch up that has fallen behind the writers of one key.
    /// </summary>
    /// <returns>The index of the large value that this large value overwrites, or -1.</returns>
    private int Overwritten(List<Entry> entries, Entry next)
    {
        for (var i = next.Value.Length < limits.SearchedValue ? -1 : entries.Count - 1; i >= 0; i--)
        {
            if (entries[i].Value.Length >= limits.SearchedValue && entries[i].Key.Equals(next.Key))
                return i;
        }

        return -1;
    }

    /// <summary>A loop, since a delegate of <see cref="IsSmall"/> would be allocated for each commit.</summary>
    private bool AreSmall(List<Entry> entries)
    {
        foreach (var entry in entries)
        {
            if (!IsSmall(entry))
                return false;
        }

        return true;
    }

    private bool IsSmall(Entry entry) => entry.Value.Length <= limits.SmallValue;

    private static int SizeOf(Entry entry) => entry.Key.Utf8.Length + EntryCodec.SizeOf(entry);
}
