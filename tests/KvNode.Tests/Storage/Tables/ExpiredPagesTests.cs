using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Tables;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Storage.Tables;

/// <summary>The expired entries of a custom table, whose index and rows are two tables here.</summary>
public sealed class ExpiredPagesTests : IDisposable
{
    private readonly MemoryTable _index = new();
    private readonly MemoryTable _rows = new();
    private readonly List<int> _limits = [];
    private readonly List<Key> _skipped = [];

    public void Dispose()
    {
        _index.Dispose();
        _rows.Dispose();
    }

    [Fact]
    public void A_long_page_is_read_in_short_parts_and_keeps_no_value()
    {
        Entry[] values = [.. Enumerable.Range(0, 100).Select(i => Put($"k{i}", 1, expiresAt: i))];
        _index.Put(values);
        _rows.Put(values);

        Assert.Equal(values[..70].Select(value => value.WithoutValue()), Page(limit: 70));
        Assert.Equal(ExpiredPages.PartEntries, _limits.Max());
    }

    [Fact]
    public void The_rows_decide_and_those_that_are_gone_renewed_or_damaged_do_not_shorten_the_page()
    {
        _index.Put("abcdef".Select(key => Put($"{key}", 1, expiresAt: 5)));
        _rows.Put(Put("b", 2), Put("c", 1, 5), Put("d", 2, 5), Put("e", 1, 5), Put("f", 1, 5));
        _rows.Damaged = Key.Of("c");

        Assert.Equal([Put("d", 2, 5).WithoutValue(), Put("e", 1, 5).WithoutValue()], Page(limit: 2));
        Assert.Equal([Key.Of("c")], _skipped);
    }

    private IReadOnlyList<Entry> Page(int limit)
    {
        using IEntryReader reader = new Reader(_index.OpenReader(), _rows.OpenReader(), _limits);
        return reader.ListExpired(null, now: 1000, limit, (key, _) => _skipped.Add(key));
    }

    private sealed class Reader(IEntryReader index, IEntryReader rows, List<int> limits) : IEntryReader
    {
        public void Find(IReadOnlyList<Key> keys, Entry?[] found) => rows.Find(keys, found);

        public IEntryCursor Scan(Key from, Key? to) => rows.Scan(from, to);

        public IReadOnlyList<Entry> Expired(Entry? after, long now, int limit)
        {
            limits.Add(limit);
            return index.Expired(after, now, limit);
        }

        public void Dispose()
        {
            index.Dispose();
            rows.Dispose();
        }
    }
}
