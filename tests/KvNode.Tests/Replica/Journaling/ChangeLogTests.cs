using KvMessages;
using KvNode.Replica.Journaling;
using static KvNode.Tests.Storage.Samples;

namespace KvNode.Tests.Replica.Journaling;

public sealed class ChangeLogTests
{
    private static readonly ChangeFilter Filter = ChangeFilter.Of(KeyPrefix.Of("k"));

    [Theory]
    [InlineData(7, 12, 8)]
    [InlineData(7, 20, 0)]
    [InlineData(7, 11, null)]
    [InlineData(7, 21, null)]
    [InlineData(7, long.MinValue, null)]
    [InlineData(7, long.MaxValue, null)]
    [InlineData(8, 20, null)]
    public void A_cursor_outside_the_log_is_a_gap(ulong id, long position, int? changes)
    {
        var log = new ChangeLog(7, capacity: 8 * (1 + ChangeLog.Overhead));
        for (var version = 1; version <= 20; version++)
            log.Append([Put("k", version), Purge("k", version), Entry.Promise(Key.Of("k"), new Version(1))]);

        var page = log.Read(Filter, new ChangeCursor(id, position));
        Assert.Equal((changes is null, new ChangeCursor(7, 20)), (page.IsGap, page.Next));
        Assert.Equal(Enumerable.Range(13, changes ?? 0), page.Entries.Select(one => (int)one.Version.Milliseconds));
    }

    [Fact]
    public void Not_even_a_watcher_of_all_keys_hears_of_a_hidden_one()
    {
        var log = new ChangeLog(7, capacity: 1 << 20);

        log.Append([Entry.Put(HiddenKeys.Slot(0), new Version(1), default), Put("k", 2)]);

        var page = log.Read(ChangeFilter.Of(KeyPrefix.Empty), new ChangeCursor(7, 0));
        Assert.Equal(Key.Of("k"), Assert.Single(page.Entries).Key);
    }

    [Theory]
    [InlineData("k", 1, 2048, 2048)]
    [InlineData("k", 116, 1024, 1024)]
    [InlineData("other", 5, 0, ChangeLog.PageScan)]
    public void A_page_is_bounded_whether_or_not_its_changes_match(string key, int length, int matches, long next)
    {
        var log = new ChangeLog(7, capacity: 2 << 20);
        log.Append([.. Enumerable.Range(1, 5000).Select(version => Put(key.PadRight(length), version))]);

        var first = log.Read(Filter, new ChangeCursor(7, 0));
        var last = log.Read(Filter, new ChangeCursor(7, 4500));
        Assert.Equal((true, false), (first.HasMore, last.HasMore));
        Assert.Equal((matches, next), (first.Entries.Count, first.Next.Position));
    }
}
