using FsCheck;
using FsCheck.Fluent;
using KvMessages;
using KvNode.Ranges;
using static KvNode.Tests.Requests.ProbeResolver;

namespace KvNode.Tests.Ranges;

/// <summary>Listings of keys with intents, and of tables with hidden keys.</summary>
public sealed class ListingWithIntentsTests
{
    private const int Deleted = 5;

    /// <summary>Whether an entry has an intent goes with its version, as on real replicas.</summary>
    private static readonly Gen<Entry> Any =
        from folder in Gen.Elements("", "a/", "b/")
        from name in Gen.Elements("1", "2", "3", "4", "5", "6")
        from version in Gen.Choose(1, 4)
        from kind in Gen.Elements(0, 4, Deleted, Deleted)
        let entry = RangeSamples.Of(folder + name, version, kind)
        select version == 2 ? WithIntent(entry) : entry;

    [Fact]
    public void Whatever_the_replicas_leave_out_a_key_whose_newest_entry_has_an_intent_shows_as_it_is_read() =>
        RangeSamples.Hold(
            from stores in Gen.ArrayOf(Gen.ArrayOf(Any).Select(rows => RangeSamples.Expected([rows], liveAt: null)), 3)
            from delimiter in Gen.Elements<string?>(null, "/")
            from limit in Gen.Elements(1, 2, 100)
            from scanLimit in Gen.Elements(1, 2, 999)
            select (stores, delimiter, limit, scanLimit),
            given =>
            {
                var folders = given.delimiter is null ? null : new FolderRule(0, Key.Of(given.delimiter));
                var expected = RangeSamples.Expected(given.stores, liveAt: null)
                    .Select(newest => newest.Intent is null ? newest : Read(newest.Key))
                    .OfType<Entry>().Where(entry => entry.IsLiveAt(RangeSamples.Now))
                    .Select(entry => ListedRing.NameOf(entry, entry.Value.Length, folders)).Distinct();

                var ring = new ListedRing(given.stores) { ScanLimit = given.scanLimit, Read = Read };

                Assert.Equal(expected, ring.List(given.delimiter, given.limit));
            });

    [Fact]
    public void A_key_that_is_being_created_amid_deleted_ones_is_not_left_out_with_them()
    {
        Entry[] rows = [.. Enumerable.Range(100, 100).Select(key => RangeSamples.Of($"k{key}", 1, Deleted))];
        rows[50] = WithIntent(rows[50]);

        var ring = new ListedRing(rows, rows, rows) { Read = key => RangeSamples.Of(key.ToString(), 9) };

        Assert.Equal(["k150 9"], ring.List());
    }

    [Theory]
    [InlineData("f/9", "f/, g 1")]
    [InlineData("none", "g 1")]
    public void A_folder_whose_first_keys_prove_absent_is_judged_by_its_others(string committed, string listed)
    {
        var withIntents = Enumerable.Range(1, 9).Select(key => WithIntent(RangeSamples.Of($"f/{key}", 1)));
        Entry[] rows = [.. withIntents, RangeSamples.Of("g", 1)];

        var ring = new ListedRing(rows, rows, rows)
        {
            Read = key => key.ToString() == committed ? RangeSamples.Of(committed, 2) : null,
        };

        Assert.Equal(listed, string.Join(", ", ring.List("/")));
    }

    [Theory]
    [InlineData(3, 3)]
    [InlineData(1000, ResolvedIntents.AtOnce)]
    public void Keys_with_intents_are_read_together_but_no_more_than_may_be_shown_or_held(int limit, int atOnce)
    {
        Entry[] rows = [.. Enumerable.Range(100, 100).Select(key => WithIntent(RangeSamples.Of($"k{key}", 1)))];
        var merge = new RangeMerge(2, limit, RangeSamples.Now) { Intents = new ResolvedIntents(keysOnly: false) };
        merge.Add(0, new ScannedPage(rows[1..], Next: null));
        merge.Add(1, new ScannedPage(rows, Next: null));

        Assert.Empty(merge.Take(int.MaxValue));
        Assert.Equal(rows[..atOnce].Select(row => row.Key), merge.KeysToRead());
    }

    [Fact]
    public void Only_a_scan_that_begins_among_the_hidden_keys_sees_them()
    {
        var (shown, hidden) = (RangeSamples.Of("\U0010FFFF", 1), Entry.Put(HiddenKeys.Views, new Version(1), default));
        using var table = new MemoryTable();
        table.Put(shown, hidden);

        Assert.Equal(shown, OnlyRowFrom(RangeSamples.First));
        Assert.Equal(hidden, OnlyRowFrom(HiddenKeys.Images.Start));

        Entry OnlyRowFrom(Key start)
        {
            var order = RangeSamples.Page(liveAt: null, maxEntries: 10, maxBytes: 1000) with { Start = start };
            using var reader = table.OpenReader();
            using var scan = SnapshotScan.Begin(reader, order);
            var page = scan.Read(order, maxRows: 10);
            Assert.Null(page.Next);
            return Assert.Single(page.Entries);
        }
    }

    private static Entry? Read(Key key) => (key.Hash % 3) switch
    {
        0 => null,
        1 => RangeSamples.Of(key.ToString(), 9, Deleted),
        _ => RangeSamples.Of(key.ToString(), 9),
    };
}
