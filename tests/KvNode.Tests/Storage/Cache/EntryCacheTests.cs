using KvMessages;
using KvMessages.Wire;
using KvNode.Storage.Cache;

namespace KvNode.Tests.Storage.Cache;

public sealed class EntryCacheTests
{
    private const int Limit = 100_000;
    private readonly EntryCache _cache = new(Limit);

    [Fact]
    public void What_was_written_last_is_found()
    {
        _cache.Put(Samples.Put("k", 1));
        _cache.Put(Samples.Put("k", 2));

        Assert.Equal(Samples.Put("k", 2), Find("k"));
        Assert.Null(Find("other"));
    }

    [Fact]
    public void What_was_read_is_kept_unless_something_was_written_meanwhile()
    {
        var old = Samples.Put("k", 1);
        _cache.Find(old.Key, out var seen);
        _cache.Keep(old, seen);
        Assert.Equal(old, Find("k"));

        _cache.Put(Samples.Put("k", 2));
        _cache.Keep(old, seen);
        Assert.Equal(Samples.Put("k", 2), Find("k"));
    }

    [Fact]
    public void An_old_entry_does_not_come_after_a_newer_one_that_was_too_large()
    {
        var old = Samples.Put("k", 1);
        _cache.Find(old.Key, out var seen);
        _cache.Put(Samples.Put("k", 2, size: EntryCache.Largest));
        _cache.Keep(old, seen);

        Assert.Null(Find("k"));
    }

    [Fact]
    public void Entries_take_no_more_than_the_limit_and_make_room_for_later_ones()
    {
        for (var i = 0; i < 10_000; i++)
            _cache.Put(Samples.Put($"k{i}", i + 1, size: 1_000));

        Assert.InRange(Enumerable.Range(0, 10_000).Sum(i => Find($"k{i}")?.Value.Length ?? 0), Limit / 2, Limit);
        Assert.NotNull(Find("k9999"));
    }

    [Theory]
    [InlineData(1)]
    [InlineData(300)]
    [InlineData(20_000)]
    [InlineData(1_000_000)]
    public void Whatever_was_written_the_newest_entry_of_a_key_is_found_or_none(int limit)
    {
        var cache = new EntryCache(limit);
        var newest = new Dictionary<Key, Entry>();
        var random = new Random(limit);
        var hits = 0;
        for (var version = 1ul; version <= 20_000; version++)
        {
            var (key, asked) = (Key.Of($"k{random.Next(300)}"), Key.Of($"k{random.Next(300)}"));
            var value = new byte[random.Next(random.Next(10) == 0 ? 2 * EntryCache.Largest : 50)];
            random.NextBytes(value);
            cache.Put(newest[key] = random.Next(10) == 0
                ? Entry.Tombstone(key, new Version(version))
                : Entry.Put(key, new Version(version), value, random.Next(2) == 0 ? null : random.Next()));

            if (cache.Find(asked, out _) is { } found)
            {
                Assert.Equal(newest[asked], found);
                hits++;
            }
        }

        Assert.Equal(limit > 1, hits > 0);
    }

    [Fact]
    public void Keys_with_the_same_tag_are_told_apart()
    {
        var twins = Enumerable.Range(0, 300_000).Select(i => $"k{i}")
            .GroupBy(key => (uint)Key.Of(key).Hash).First(same => same.Count() > 1).ToArray();

        _cache.Put(Samples.Put(twins[0], 1));

        Assert.Null(Find(twins[1]));
        Assert.NotNull(Find(twins[0]));
    }

    [Fact]
    public void A_slice_of_a_large_message_does_not_keep_the_message()
    {
        var message = new byte[100_000];
        _cache.Put(Entry.Put(Key.Of("k"), new Version(1), message.AsMemory(5, 10)));

        Assert.True(System.Runtime.InteropServices.MemoryMarshal.TryGetArray(Find("k")!.Value, out var kept));
        Assert.Equal(EntryCodec.SizeOf(Find("k")!), kept.Array!.Length);
    }

    private Entry? Find(string key) => _cache.Find(Key.Of(key), out _);
}
