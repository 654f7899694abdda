using KvMessages;
using KvNode.Storage;
using KvNode.Storage.State;

namespace KvNode.Tests.Replica;

/// <summary>A node's state in memory, which outlives its actors and fails when it is told to.</summary>
internal sealed class MemoryState : ILoadingState
{
    private readonly Lock _gate = new();
    private readonly Dictionary<Key, Entry> _entries = [];

    /// <summary>Requests whose keys are not known at once.</summary>
    public Queue<(ReplicaRequest Request, IActorRef Asker, IActorRef Replica)> Loading { get; } = [];

    /// <summary>What every use throws.</summary>
    public volatile EntryTableException? Fault;

    /// <summary>Whether the next lookup takes longer.</summary>
    public volatile bool IsSlow;

    /// <summary>What the cache says of every key.</summary>
    public Version Cached { get; set; }

    public IEntryTable Table { get; } = new MemoryTable();

    public IEntryIndex Index => throw new NotSupportedException("neither replicas nor the journal use the index");

    public WriteMonitor Writes { get; } = new();

    public JournalMark Mark { get; private set; } = new("journal-test", 0);

    public Version Highest { get; private set; }

    public long Unflushed => 0;

    public bool IsFlushDue { get; set; }

    public volatile bool IsFullNow;

    public bool IsFull => IsFullNow;

    /// <summary>The last event that was flushed.</summary>
    public long Flushed { get; private set; }

    public volatile int FailedFlushes;

    /// <summary>Lets a test hold a flush back.</summary>
    public Action? BeforeFlush { get; set; }

    /// <summary>Lets a test hold a lookup back, after it has read its entry.</summary>
    public Action? AfterLookup { get; set; }

    public bool TryFind(Key key, Version above, out Entry? entry)
    {
        entry = null;
        if (Fault is { } fault)
            throw fault;
        if (IsSlow)
            return IsSlow = false;
        lock (_gate)
            entry = _entries.GetValueOrDefault(key);
        AfterLookup?.Invoke();
        return true;
    }

    public Version CachedVersion(Key key) => Cached;

    public void Load(ReplicaRequest request, IActorRef asker, IActorRef replica)
    {
        lock (_gate)
            Loading.Enqueue((request, asker, replica));
    }

    public void Apply(IReadOnlyList<Entry> entries, long sequenceNr)
    {
        if (Fault is { } fault)
            throw fault;
        lock (_gate)
        {
            Writes.Record(entries);
            foreach (var entry in entries)
            {
                Assert.True(entry.Supersedes(_entries.GetValueOrDefault(entry.Key)), $"{entry} replaces a newer one");
                if (entry.IsPurge)
                    _entries.Remove(entry.Key);
                else
                    _entries[entry.Key] = entry;
                Highest = entry.Version > Highest ? entry.Version : Highest;
            }

            Assert.Equal(Mark.SequenceNr + 1, sequenceNr);
            Mark = Mark with { SequenceNr = sequenceNr };
        }
    }

    public long Flush()
    {
        BeforeFlush?.Invoke();
        if (Fault is { } fault)
        {
            FailedFlushes++;
            throw fault;
        }

        return Flushed = Mark.SequenceNr;
    }

    public void EndReplay()
    {
        // It has no table that could be ahead of the journal.
    }

    public void BeginJournal(long end) => Mark = new JournalMark(Mark.Journal + "-anew", 0);

    public void ForgetLost() => Table.ForgetLost();

    public void Persist() => Flush();

    public bool Reclaim() => true;
}
