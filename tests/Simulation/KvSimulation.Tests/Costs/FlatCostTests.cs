namespace KvSimulation.Tests.Costs;

public sealed class FlatCostTests
{
    [SimulatedFact]
    public void Pages_and_long_polls_cost_nine_nodes_at_most_half_as_much_again_as_three() =>
        Assert.All(CostsOn(3).Zip(CostsOn(9), (three, nine) => 1.0 * nine / three), by => Assert.InRange(by, 1, 1.5));

    /// <returns>The bytes of two pages, and the polls in seven seconds.</returns>
    private static int[] CostsOn(int nodes)
    {
        using var ring = new MeteredRing(nodes);
        var keys = MeteredRing.Keys(400);
        ring.Put(ack: 3, keys);
        return [BytesOfPage(1), BytesOfPage(100), PollsAfterAStream(ring)];

        int BytesOfPage(int limit)
        {
            var page = ring.Measure(() => Assert.Equal(keys[..limit], ring.List(limit)));
            Assert.Equal(nodes - 1, page.Scans);
            return page.Bytes;
        }
    }

    private static int PollsAfterAStream(MeteredRing ring)
    {
        var (key, stream) = (Key.Of("polled"), new WatchPrefix(Key.Of("other"), null, MeteredRing.Timeout));
        var poll = ring.Poll(key);
        ring.Await<WatchEvents>(ring.Ask(stream));
        ring.Machines[0].Node!.Front.Tell(new CancelWatch(stream), sender: null);
        ring.World.RunFor(TimeSpan.FromSeconds(1));

        var idle = ring.Measure(() => ring.World.RunFor(TimeSpan.FromSeconds(7)));

        ring.Put(ack: 2, key);
        ring.Await<Found>(poll);
        return idle.Polls;
    }
}
