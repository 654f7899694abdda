using FsCheck.Fluent;
using KvMessages;
using KvNode.Ranges;
using static KvNode.Tests.Requests.ProbeResolver;

namespace KvNode.Tests.Ranges;

/// <summary>Listings that ask one node for values, and the others only for versions or small values.</summary>
public sealed class ListedValuesTests : RangeCoordinatorTest
{
    private static readonly ListingPage WithValues = new(AfterStart: false, KeysOnly: false);

    [Fact]
    public void Whatever_the_replicas_hold_each_key_has_its_newest_value() => RangeSamples.Hold(
        from stores in Gen.ArrayOf(RangeSamples.Store.Select(WithSomeLargeValues), 3)
        from waitsForAll in Gen.Elements(false, true)
        from self in Gen.Choose(0, 2)
        from delimiter in Gen.Elements<string?>(null, "c")
        from limit in Gen.Elements(1, 2, 100)
        from rows in Gen.Elements(1, 2, 5, 999)
        from scans in Gen.Elements(1, 2, 16)
        select (stores, waitsForAll, self, delimiter, limit, rows, scans),
        given =>
        {
            var ring = new ListedRing(given.stores)
            {
                SourceOfValues = given.self,
                WaitsForAll = given.waitsForAll,
                ScanLimit = given.rows,
                MaxScans = given.scans,
            };
            var folders = given.delimiter is null ? null : new FolderRule(0, Key.Of(given.delimiter));
            var expected = RangeSamples.Expected(given.stores, RangeSamples.Now)
                .Select(entry => ListedRing.NameOf(entry, entry.Value.Length, folders));

            Assert.Equal(expected, ring.List(given.delimiter, given.limit));
        });

    [Theory]
    [InlineData(900, 8, 1)]
    [InlineData(300, 30_000, 45)]
    public void Replicas_that_agree_send_no_value_and_scan_each_key_about_once(int keys, int size, int rounds)
    {
        Entry[] rows = [.. Enumerable.Range(100, keys).Select(key => RangeSamples.Of($"k{key}", version: size))];
        var ring = new ListedRing(rows, rows, rows) { SourceOfValues = 1 };

        Assert.Equal(rows.Select(row => $"{row.Key} {size}"), ring.List());
        Assert.Equal((0, 0), (ring.ValueBytes[0], ring.ValueBytes[2]));
        Assert.InRange(ring.Sent, 3 * keys, 3.3 * keys);
        Assert.InRange(ring.Rounds, 1, rounds);
    }

    [Theory]
    [InlineData(30_000)]
    [InlineData(1_000_000)]
    public void An_ordinary_listing_fetches_each_large_value_about_once(int size)
    {
        Entry[] rows = [.. Enumerable.Range(100, 12).Select(key => RangeSamples.Of($"k{key}", version: size))];
        var ring = new ListedRing(rows, rows, rows) { SourceOfValues = 1, WaitsForAll = false };

        Assert.Equal(rows.Select(row => $"{row.Key} {size}"), ring.List());
        Assert.Equal([0, 12 * size, 0], ring.ValueBytes);
    }

    [Fact]
    public void A_small_value_that_only_another_node_holds_costs_an_ordinary_listing_no_round()
    {
        var ring = new ListedRing(Values("a"), Values("b"), Values("c")) { SourceOfValues = 0, WaitsForAll = false };

        Assert.Equal(["a 1", "b 1", "c 1"], ring.List());
        Assert.Equal(1, ring.Rounds);
    }

    [Fact]
    public void Keys_with_one_copy_cost_a_round_for_each_node_and_not_for_each_key()
    {
        var ring = new ListedRing(Values("a", "d", "g"), Values("b", "e", "h"), Values("c", "f", "i"))
        {
            SourceOfValues = 0,
        };

        Assert.Equal("abcdefghi".Select(key => $"{key} 1"), ring.List());
        Assert.Equal(3, ring.Rounds);
    }

    [Fact]
    public void An_intent_that_only_another_node_holds_shows_as_it_is_read()
    {
        var ring = new ListedRing(Values("a"), [WithIntent(RangeSamples.Of("a", 2))])
        {
            SourceOfValues = 0,
            Read = _ => RangeSamples.Of("a", 9),
        };

        Assert.Equal(["a 9"], ring.List());
    }

    [Fact]
    public void Values_come_from_another_node_once_their_source_is_left_out()
    {
        var merge = new RangeMerge(2, limit: 10, RangeSamples.Now);
        merge.TakeValuesFrom(0);
        merge.Add(1, new ScannedPage([RangeSamples.Of("a", 1).WithoutValue()], Next: null));
        merge.LeaveOut(0);

        Assert.Empty(merge.Take(int.MaxValue));
        Assert.True(merge.WantsPage(1) && !merge.OmitsValues(1) && !merge.IsDone);
        merge.Add(1, new ScannedPage(Values("a"), Next: null));
        Assert.Equal(Values("a"), merge.Take(int.MaxValue));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Peers_omit_large_values_and_for_a_listing_that_waits_for_all_nodes_small_ones_too(bool waitsForAll)
    {
        Start(limit: 10, listing: WithValues, waitsForAll: waitsForAll);

        var self = Stage.Replication.Peers.Self.Member.Address;
        foreach (var (address, server) in Servers)
        {
            var page = server.ExpectMsg<ScanPage>();
            Assert.Equal((address != self, waitsForAll && address != self), (page.OmitsLargeValues, page.KeysOnly));
        }
    }

    /// <summary>A value's size follows from its version, so that all replicas agree on it.</summary>
    private static Entry[] WithSomeLargeValues(Entry[] rows) => Array.ConvertAll(rows, row => row.Value.Length switch
    {
        1 => row.WithoutValue(),
        3 => row.WithValue(new byte[PageDraft.LargeValue]),
        _ => row,
    });
}
