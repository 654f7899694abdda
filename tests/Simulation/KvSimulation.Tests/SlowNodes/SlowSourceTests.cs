namespace KvSimulation.Tests.SlowNodes;

/// <summary>Listings and ranges through the first of three nodes, while others are slow. In virtual time.</summary>
public sealed class SlowSourceTests : IDisposable
{
    private readonly MeteredRing _ring = new(nodes: 3);
    private readonly Key[] _keys = MeteredRing.Keys(12);

    public SlowSourceTests()
    {
        // Three of these values fill a chunk.
        foreach (var key in _keys)
        {
            _ring.Await<Written>(_ring.Ask(
                new PutEntity(key, new Quorum(3, 3), MeteredRing.Timeout, new byte[80_000], ExpiresAt: null)));
        }
    }

    public void Dispose() => _ring.Dispose();

    [SimulatedFact]
    public void A_listing_skips_a_node_that_stays_slow_and_asks_it_again_later()
    {
        var sick = Sick(2);
        sick.Suffer(Sickness.SlowBothWays);
        ListUntilLeftOut();
        var began = _ring.World.Now;

        var scans = Enumerable.Range(0, 10).Select(_ => ScansOfPage()).ToList();

        Assert.Equal(Enumerable.Repeat(1, 10), scans);
        Assert.InRange((_ring.World.Now - began).TotalMilliseconds, 0, 150);
        sick.Recover();
        _ring.World.RunFor(TimeSpan.FromSeconds(3));
        Assert.Equal(2, ScansOfPage());
    }

    [SimulatedFact]
    public void A_node_that_a_range_has_left_behind_takes_the_place_of_one_that_stops()
    {
        Sick(2).Suffer(Sickness.SlowBothWays);
        ListUntilLeftOut();
        var chunks = new List<RangeChunk> { Open(Quorum.Majority(3)) };
        chunks.Add(After(chunks[^1]));
        Assert.Equal([2, 2], chunks.Select(chunk => chunk.Acks));
        var began = _ring.World.Now;

        Sick(1).Suffer(Sickness.Stopped);

        Assert.Equal(_keys, ToEnd(chunks).SelectMany(chunk => chunk.Entries).Select(entry => entry.Key));
        Assert.InRange((_ring.World.Now - began).TotalMilliseconds, 200, 2000);
        Assert.Equal(2, chunks[^1].LeftOut.Count);
    }

    [SimulatedFact]
    public void A_stream_keeps_a_node_that_falls_sick_after_the_first_chunk()
    {
        var first = Open(Quorum.Majority(3));
        Sick(2).Suffer(Sickness.SlowBothWays);
        ListUntilLeftOut();

        Assert.All(ToEnd([first]), chunk => Assert.Empty(chunk.LeftOut));
    }

    [SimulatedFact]
    public void A_range_waits_for_a_slow_node_that_its_quorum_needs()
    {
        Sick(2).Suffer(Sickness.SlowBothWays);

        Assert.All(ToEnd([Open(new Quorum(3, 3))]), chunk => Assert.Equal(3, chunk.Acks));
    }

    [SimulatedFact]
    public void A_ring_whose_links_are_all_slow_loses_no_node()
    {
        Sick(0).Suffer(Sickness.SlowBothWays);

        Assert.All(ToEnd([Open(Quorum.Majority(3))]), chunk => Assert.Equal(3, chunk.Acks));
    }

    private SickNode Sick(int node) =>
        new(_ring.World, _ring.Machines[node], [.. _ring.Machines.Where(machine => machine.Number != node)]);

    private void ListUntilLeftOut() =>
        Assert.InRange(Enumerable.Range(0, 20).TakeWhile(_ => ScansOfPage() == 2).Count(), 8, 12);

    private int ScansOfPage() => _ring.Measure(() => Assert.Equal(_keys[..1], _ring.List(limit: 1))).Scans;

    private RangeChunk Open(Quorum quorum) => _ring.Await<RangeChunk>(_ring.Ask(
        new RangeEntities(Key.Of("k"), Key.Of("l"), long.MaxValue, IsCluster: true, quorum, MeteredRing.Timeout)));

    private RangeChunk After(RangeChunk chunk) => _ring.Await<RangeChunk>(_ring.Ask(NextChunk.Instance, chunk.Stream));

    private List<RangeChunk> ToEnd(List<RangeChunk> chunks)
    {
        while (!chunks[^1].IsLast)
            chunks.Add(After(chunks[^1]));
        return chunks;
    }
}
