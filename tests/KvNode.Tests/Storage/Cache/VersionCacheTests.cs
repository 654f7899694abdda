using KvMessages;
using KvNode.Storage.Cache;

namespace KvNode.Tests.Storage.Cache;

public sealed class VersionCacheTests
{
    private readonly EntryCache _cache = new(limit: 1_000, versions: 100_000);

    [Fact]
    public void The_versions_of_far_more_values_are_kept_than_values()
    {
        var values = Enumerable.Range(1, 7_000).Select(i => Samples.Put($"k{i}", i, size: 5_000)).ToList();
        values.ForEach(_cache.Put);

        Assert.InRange(values.Count(value => _cache.VersionOf(value.Key) == value.Version), 6_850, 7_000);
    }

    [Fact]
    public void No_version_of_a_key_is_known_during_its_commit()
    {
        var (former, newer) = (Samples.Put("k", 1, size: 5_000), Samples.Put("k", 2, size: 5_000));
        _cache.Put(former);

        _cache.BeginCommit([newer]);
        _cache.Find(former.Key, out var seen);
        _cache.Keep(former, seen);
        Assert.Equal(Version.None, _cache.VersionOf(newer.Key));

        _cache.EndCommit([newer]);
        Assert.Equal(newer.Version, _cache.VersionOf(newer.Key));
    }

    [Fact]
    public void Keys_that_share_a_slot_and_a_version_are_told_apart()
    {
        var cache = new EntryCache(limit: 1, versions: 1);
        var loaded = Version.Of(1_800_000_000_000, Version.MaxField, Version.MaxField);
        var newer = Version.Of(loaded.Milliseconds + 1, 0, 0);
        var twins = Enumerable.Range(0, 10_000).Select(i => Key.Of($"k{i}")).GroupBy(key => (ushort)(key.Hash >> 40))
            .Where(keys => keys.Count() > 1).Select(keys => (keys.First(), keys.Last())).ToList();

        Assert.NotEmpty(twins);
        foreach (var (overwritten, read) in twins)
        {
            cache.Put(Entry.Put(overwritten, newer, new byte[1]));
            cache.Put(Entry.Put(read, loaded, new byte[1]));

            Assert.Equal(loaded, cache.VersionOf(read));
            Assert.True(cache.VersionOf(overwritten) < loaded);
        }
    }

    [Theory]
    [InlineData(1)]
    [InlineData(1_000)]
    [InlineData(100_000)]
    public void Of_the_versions_of_a_key_only_that_of_its_present_value_is_found(int size)
    {
        var cache = new EntryCache(limit: 1, size);
        var random = new Random(size);
        var newest = new Dictionary<Key, Entry>();
        var keys = new Dictionary<Version, Key>();
        // Twins have the same tag, and one key has the tag of an unused slot.
        Key[] pool = [.. Enumerable.Range(0, 300_000).Select(i => Key.Of($"k{i}"))
            .Where((key, i) => i < 200 || (ushort)(key.Hash >> 40) < 3)];
        for (var number = 1ul; number <= 20_000; number++)
        {
            var (key, asked) = (pool[random.Next(pool.Length)], pool[random.Next(pool.Length)]);
            keys[new Version(number)] = key;
            cache.Put(newest[key] = random.Next(5) == 0 && newest.TryGetValue(key, out var expired)
                ? Entry.Tombstone(key, expired.Version)
                : Entry.Put(key, new Version(number), new byte[1]));

            Assert.Equal(newest[key].IsTombstone ? Version.None : newest[key].Version, cache.VersionOf(key));
            if (keys.TryGetValue(cache.VersionOf(asked), out var owner) && owner.Equals(asked))
                Assert.Equal((false, cache.VersionOf(asked)), (newest[asked].IsTombstone, newest[asked].Version));
        }
    }
}
