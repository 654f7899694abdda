using System.Collections;
using KvMessages;
using KvNode.Storage.Cache;
using KvNode.Storage.State;
using KvNode.Tests.Storage.Buffered;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Storage.Cache;

/// <summary>One commit has several entries of a key, and scans and lookups run beside it.</summary>
public sealed class CommitCacheTests
{
    [Fact]
    public void A_direct_state_never_shows_the_older_one_after_the_newer_one()
    {
        using var folder = new RocksFolder();
        using var table = folder.Open();

        ReadsNeverGoBack(new DirectState(table, flushBytes: 1 << 20) { Cache = new(1 << 20) });
    }

    [Fact]
    public void A_buffered_state_never_shows_an_older_entry_after_a_newer_one() =>
        ReadsNeverGoBack(TestState.Of(new MemoryTable(), entries: new EntryCache(1 << 20)));

    private static void ReadsNeverGoBack(IEntryState state)
    {
        var seen = new List<long>();
        Entry[] commit = [Samples.Put("k", 2), Samples.Put("other", 1), Samples.Put("k", 3), Samples.Put("last", 1)];
        state.Apply([Samples.Put("k", 1)], sequenceNr: 1);

        state.Apply(new WatchedCommit(commit, Read), sequenceNr: 2);
        Read();

        Assert.Equal(seen.Order(), seen);
        Assert.Equal(3, seen[^1]);

        void Read()
        {
            using var reader = state.Table.OpenReader();
            using var scan = reader.Scan(Key.Of("k"), null);
            seen.Add(scan.Next()!.Version.Milliseconds);
            if (!state.TryFind(Key.Of("k"), Version.None, out var entry))
                entry = Assert.IsType<DirectState>(state).Find(Key.Of("k"));
            seen.Add(entry?.Version.Milliseconds ?? 0);
        }
    }

    /// <summary>Runs a read whenever the state takes an entry.</summary>
    private sealed class WatchedCommit(Entry[] entries, Action read) : IReadOnlyList<Entry>
    {
        public int Count => entries.Length;

        public Entry this[int index]
        {
            get
            {
                read();
                return entries[index];
            }
        }

        public IEnumerator<Entry> GetEnumerator() => Enumerable.Range(0, Count).Select(i => this[i]).GetEnumerator();

        IEnumerator IEnumerable.GetEnumerator() => GetEnumerator();
    }
}
