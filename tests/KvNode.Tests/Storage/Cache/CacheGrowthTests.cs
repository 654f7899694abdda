using KvMessages;
using KvNode.Storage.Cache;

namespace KvNode.Tests.Storage.Cache;

/// <summary>One shard of the largest caches.</summary>
public sealed class CacheGrowthTests
{
    private const int Size = 8 << 20;
    private const int VersionsSize = 2 << 20;
    private const int Total = Size + VersionsSize;

    private readonly CacheShard _shard = new(Size, new VersionTable(VersionsSize));

    [Fact]
    public void A_few_keys_use_a_sixteenth_however_often_they_are_overwritten_or_purged()
    {
        for (var i = 1; i <= 100_000; i++)
            _shard.Put(i % 7 == 0 ? Samples.Purge($"k{i % 1_500}", i) : Samples.Put($"k{i % 1_500}", i, size: 8));

        Assert.InRange(_shard.BytesInUse, 1, Total / 16);
    }

    [Fact]
    public void Entries_are_kept_while_it_grows()
    {
        var entries = Fill(keys: 25_000, size: 200);

        Assert.InRange(entries.Count(entry => entry.Equals(_shard.Find(entry.Key, out _))), 24_750, 25_000);
    }

    [Fact]
    public void Versions_are_kept_while_it_grows_to_its_whole_size()
    {
        var entries = Fill(keys: 100_000, size: 200);

        Assert.InRange(entries.Count(entry => _shard.VersionOf(entry.Key) == entry.Version), 99_000, 100_000);
        Assert.InRange(_shard.BytesInUse, Total * 0.999, Total);
    }

    [Theory]
    [InlineData(Size)]
    [InlineData(3_333_333)]
    public void No_former_entry_or_version_of_a_key_returns_while_it_grows(int size)
    {
        var shard = new CacheShard(size, new VersionTable(size / 4));
        var first = shard.BytesInUse;
        var chance = new Random(size);
        var newest = new Dictionary<Key, Entry>();
        var owners = new Dictionary<Version, Key>();
        for (var i = 1; i <= 200_000; i++)
        {
            // Few keys at first, so that the log has wrapped around before it grows.
            var keys = Math.Max(200, i - 30_000);
            var key = $"k{chance.Next(keys)}";
            var asked = Key.Of($"k{chance.Next(keys)}");
            var entry = chance.Next(10) == 0 ? Samples.Purge(key, i) : Samples.Put(key, i, size: chance.Next(100));
            newest[entry.Key] = entry;
            owners[entry.Version] = entry.Key;
            shard.Put(entry);

            if (shard.Find(asked, out _) is { } found)
                Assert.Equal(newest[asked], found);
            if (owners.TryGetValue(shard.VersionOf(asked), out var owner) && owner.Equals(asked))
                Assert.Equal(newest[asked].Version, shard.VersionOf(asked));
        }

        Assert.True(shard.BytesInUse > 4 * first);
    }

    private List<Entry> Fill(int keys, int size)
    {
        var entries = Enumerable.Range(1, keys).Select(i => Samples.Put($"k{i}", i, size: size)).ToList();
        entries.ForEach(_shard.Put);
        return entries;
    }
}
