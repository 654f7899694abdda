using KvMessages;
using KvNode.Storage;
using KvNode.Storage.Cache;
using KvNode.Storage.State;
using KvNode.Tests.Storage.Rocks;

namespace KvNode.Tests.Storage.Cache;

/// <summary>Lookups run after a commit has changed the table, and before it has put its entries in the cache.</summary>
public sealed class CacheRaceTests : IDisposable
{
    private const int Large = EntryCache.Largest;

    private static readonly Key Key = Key.Of("k");

    private readonly RocksFolder _folder = new();
    private readonly HookedTable _table;
    private readonly DirectState _state;

    public CacheRaceTests()
    {
        _table = new HookedTable(_folder.Open());
        _state = new DirectState(_table, flushBytes: 1 << 20)
        {
            Cache = new EntryCache(limit: 1 << 16, versions: 1 << 16),
        };
    }

    public static TheoryData<string> Changes =>
        ["value", "tombstone", "expiry", "purge", "small to large", "large to small", "large"];

    [Theory]
    [MemberData(nameof(Changes))]
    public void A_slow_lookup_does_not_bring_back_the_entry_that_a_faster_one_saw_replaced(string change)
    {
        var (former, newer) = EntriesOf(change);
        _table.Apply([former], sequenceNr: 1);
        _table.AroundApply = (_, apply) =>
        {
            _table.AroundFind = slowFind =>
            {
                _table.AroundFind = find => find();
                var row = slowFind();
                apply();
                AssertHolds(newer);
                return row;
            };
            Assert.Equal(former, Find());
            AssertHolds(newer);
        };

        _state.Apply([newer], sequenceNr: 2);

        AssertHolds(newer);
    }

    [Theory]
    [MemberData(nameof(Changes))]
    public void A_cached_entry_is_not_served_once_the_table_has_replaced_it(string change)
    {
        var (former, newer) = EntriesOf(change);
        _state.Apply([former], sequenceNr: 1);
        _table.AroundApply = (_, apply) =>
        {
            AssertHolds(former);
            apply();
            AssertHolds(newer);
        };

        _state.Apply([newer], sequenceNr: 2);

        AssertHolds(newer);
    }

    [Fact]
    public void Lookups_are_cached_again_once_a_failed_commit_is_replayed()
    {
        var (former, newer) = EntriesOf("value");
        var other = Samples.Put("other", 3);
        _table.Apply([former, other], sequenceNr: 1);
        _table.AroundApply = (_, _) => throw new EntryTableException("the disk is full");
        Assert.Throws<EntryTableException>(() => _state.Apply([newer], sequenceNr: 2));
        AssertHolds(former);

        _table.AroundApply = (_, apply) => apply();
        _state.Apply([newer], sequenceNr: 2);

        AssertHolds(newer);
        Assert.NotNull(_state.Find(other.Key));
        Assert.Equal(other.Version, _state.CachedVersion(other.Key));
    }

    public void Dispose()
    {
        _table.Dispose();
        _folder.Dispose();
    }

    private static (Entry Former, Entry Newer) EntriesOf(string change) => change switch
    {
        "value" => (Samples.Put("k", 1), Samples.Put("k", 2)),
        "tombstone" => (Samples.Put("k", 1), Samples.Tombstone("k", 2)),
        "expiry" => (Samples.Put("k", 1, expiresAt: 5), Samples.Tombstone("k", 1)),
        "purge" => (Samples.Put("k", 1), Samples.Purge("k", 1)),
        "small to large" => (Samples.Put("k", 1), Samples.Put("k", 2, size: Large)),
        "large to small" => (Samples.Put("k", 1, size: Large), Samples.Put("k", 2)),
        "large" => (Samples.Put("k", 1, size: Large), Samples.Put("k", 2, size: Large)),
        _ => throw new ArgumentOutOfRangeException(nameof(change)),
    };

    /// <summary>Asks for the version first, since a lookup may correct it.</summary>
    private void AssertHolds(Entry entry)
    {
        Version[] allowed = entry.IsTombstone ? [Version.None] : [Version.None, entry.Version];
        Assert.Contains(_state.CachedVersion(Key), allowed);
        Assert.Equal(entry.IsPurge ? null : entry, Find());
    }

    private Entry? Find()
    {
        var entry = _state.Find(Key);
        return entry;
    }
}
