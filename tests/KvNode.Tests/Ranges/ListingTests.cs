using FsCheck.Fluent;
using KvMessages;
using KvNode.Ranges;

namespace KvNode.Tests.Ranges;

/// <summary>Pages of a listing, from the nodes' scans through the merge.</summary>
public sealed class ListingTests
{
    private const int Unlimited = int.MaxValue;

    [Fact]
    public void Whatever_ends_the_pages_each_live_key_is_listed_once_and_in_order() => RangeSamples.Hold(
        from stores in Gen.ArrayOf(RangeSamples.Store, 3)
        from limit in Gen.Choose(1, 8)
        from keys in Gen.Choose(1, 8)
        from bytes in Gen.Elements(1, 200, Unlimited)
        from scans in Gen.Choose(1, 3)
        select (stores, limit, keys, bytes, scans),
        given =>
        {
            var listed = new List<Entry>();
            Key? after = null;
            do
            {
                var (page, next) = List(given.stores, new(given.keys, given.bytes, given.scans), given.limit, after);
                Assert.InRange(page.Count, 0, Math.Min(given.limit, given.keys));
                Assert.True(page.Count <= 1 || page.Sum(ScannedPage.SizeOf) <= given.bytes, "too many bytes");
                Assert.True(next is null || next.CompareTo(after) > 0, "the page did not advance");
                listed.AddRange(page);
                after = next;
            }
            while (after is not null);

            Assert.Equal(
                RangeSamples.Expected(given.stores, RangeSamples.Now).Select(entry => entry.WithoutValue()), listed);
        });

    [Fact]
    public void A_page_of_deleted_keys_is_empty_and_continues_after_the_last_of_them()
    {
        Entry[] deleted = [.. "abcdefg".Select(key => RangeSamples.Of($"{key}", 1, kind: 5))];

        var (page, next) = List([deleted], new(maxKeys: 5, Unlimited, Unlimited));

        Assert.Empty(page);
        Assert.Equal(Key.Of("e"), next);
    }

    [Fact]
    public void Omitted_values_end_each_scan_and_the_scans_end_the_page()
    {
        Entry[] large = [.. "abcdefg".Select(key => Entry.Put(Key.Of($"{key}"), new Version(1), new byte[10_000]))];

        var (page, next) = List([large], new(Unlimited, Unlimited, maxScans: 2));

        Assert.Equal((2, Key.Of("b")), (page.Count, next!));
    }

    [Fact]
    public void An_entry_without_its_value_keeps_its_version_tag_and_expiry()
    {
        var lifted = RangeSamples.Of("a", 3, kind: 3).Lift(new Version(9));

        var (page, next) = List([[lifted]], new(Unlimited, Unlimited, Unlimited), limit: 1);

        var entry = Assert.Single(page);
        Assert.Equal(
            (lifted.Version, lifted.Tag, lifted.ExpiresAt, 0),
            (entry.Version, entry.Tag, entry.ExpiresAt, entry.Value.Length));
        Assert.Null(next);
    }

    private static (List<Entry> Page, Key? Next) List(
        Entry[][] stores, ListingBudget budget, int limit = 100, Key? after = null)
    {
        var merge = new RangeMerge(stores.Length, limit, RangeSamples.Now, budget);
        var page = new List<Entry>();
        while (!merge.IsDone)
        {
            foreach (var source in Enumerable.Range(0, stores.Length).Where(source => merge.WantsPage(source)))
                merge.Add(source, Scan(stores[source], merge.PositionOf(source) ?? after));
            page.AddRange(merge.Take(maxBytes: 200));
        }

        return (page, merge.HasEnded ? null : merge.Last);
    }

    private static ScannedPage Scan(Entry[] rows, Key? after)
    {
        var table = new MemoryTable();
        table.Put(rows);
        var page = new ScanPage(after ?? RangeSamples.First, after is not null, null, null, 3, MaxBytes: 1000)
        {
            KeysOnly = true,
        };
        using var scan = SnapshotScan.Begin(table.OpenReader(), page);
        return scan.Read(page, Unlimited);
    }
}
