namespace KvSimulation.Tests.Requests;

/// <summary>Keys written with <c>ack=1&amp;from=1</c> to five nodes, one of which is late. In virtual time.</summary>
public sealed class SingleCopyListingTests : IDisposable
{
    private const int Late = 4;

    /// <summary>A stopped node still counts as up, as does one whose reads hang.</summary>
    private readonly MeteredRing _ring = new(nodes: 5, "kv.peers.silent-after = 1m");

    private readonly Key[] _keys = MeteredRing.Keys(40);
    private readonly SickNode _late;

    public SingleCopyListingTests()
    {
        _late = new(_ring.World, _ring.Machines[Late], [.. _ring.Machines.Take(Late)]);
        foreach (var key in _keys)
        {
            _ring.Await<Written>(_ring.Ask(
                new PutEntity(key, new Quorum(1, 1), MeteredRing.Timeout, new byte[1], ExpiresAt: null)));
        }
    }

    public void Dispose() => _ring.Dispose();

    [SimulatedFact]
    public void A_node_that_is_briefly_late_again_and_again_is_never_left_out()
    {
        for (var pause = 0; pause < 20; pause++)
        {
            _late.Suffer(Sickness.Stopped);
            var listings = Enumerable.Range(0, 8).Select(_ => BeginListing(waitsForAll: false)).ToList();
            _ring.World.RunFor(TimeSpan.FromMilliseconds(400));
            _late.Recover();

            Assert.All(listings, listing => AssertWhole(_ring.Await<RangeChunk>(listing)));
            AssertWhole(List(waitsForAll: false));
        }
    }

    [SimulatedFact]
    public void A_node_that_stays_slow_is_left_out_and_named_unless_the_listing_waits_for_all()
    {
        _late.Suffer(Sickness.SlowBothWays);

        var pages = Enumerable.Range(0, 20).Select(_ => List(waitsForAll: false)).ToList();

        Assert.All(pages, page => Assert.Equal(page.Entries.Count < _keys.Length, page.LeftOut.Count > 0));
        Assert.Single(pages[^1].LeftOut);
        Assert.All(Enumerable.Range(0, 20), _ => AssertWhole(List(waitsForAll: true)));
    }

    [SimulatedFact]
    public void A_listing_that_waits_for_all_names_a_hanging_node_and_does_not_wait_for_it_on_every_page()
    {
        _late.Suffer(Sickness.Stopped);
        var began = _ring.World.Now;

        Assert.All(Enumerable.Range(0, 10), _ => Assert.Single(List(waitsForAll: true).LeftOut));

        Assert.InRange(_ring.World.Now - began, MeteredRing.Timeout, 1.2 * MeteredRing.Timeout);
    }

    [SimulatedFact]
    public void Links_of_300_ms_to_all_nodes_lose_none()
    {
        var delay = (TimeSpan.FromMilliseconds(300), TimeSpan.FromMilliseconds(400));
        foreach (var other in _ring.Machines.Skip(1))
            _ring.World.Network.Link(_ring.Machines[0].Hardware, other.Hardware).Conditions = new() { Delay = delay };

        Assert.All(Enumerable.Range(0, 30), _ => AssertWhole(List(waitsForAll: false)));
    }

    private void AssertWhole(RangeChunk page)
    {
        Assert.Equal(_keys, page.Entries.Select(entry => entry.Key));
        Assert.Empty(page.LeftOut);
    }

    private RangeChunk List(bool waitsForAll) => _ring.Await<RangeChunk>(BeginListing(waitsForAll));

    private Task<ClientReply> BeginListing(bool waitsForAll)
    {
        var request = ListingRequest.Of(KeyPrefix.Of("k"), after: null, 1000, Quorum.Majority(3), MeteredRing.Timeout);
        return _ring.Ask(request with { WaitsForAll = waitsForAll });
    }
}
