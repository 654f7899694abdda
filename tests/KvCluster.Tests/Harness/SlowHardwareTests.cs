namespace KvCluster.Tests.Harness;

/// <summary>A test on slow hardware would prove nothing if a slowdown had no effect.</summary>
public sealed class SlowHardwareTests
{
    private static readonly TimeSpan Delay = TimeSpan.FromMilliseconds(300);

    [Fact, Needs(Need.Time)]
    public async Task Over_slow_links_a_write_to_a_peer_takes_at_least_the_round_trip()
    {
        using var cluster = await Cluster.Start(new RingOptions { Nodes = 2, CanSlowLinks = true });

        cluster.SlowLinks(Delay);

        Assert.InRange(await FastestWrite(cluster[0]), Delay, TimeSpan.MaxValue);
        Assert.InRange(await FastestWrite(cluster[1]), Delay, TimeSpan.MaxValue);
    }

    [Fact, Needs(Need.SlowDisks)]
    public async Task On_a_slow_disk_a_write_takes_at_least_the_sync()
    {
        using var cluster = await Cluster.Start(new RingOptions { Nodes = 1, CanSlowDisks = true });

        cluster.SlowDisks(Delay);

        Assert.InRange(await FastestWrite(cluster[0]), Delay, TimeSpan.MaxValue);
    }

    /// <summary>The fastest of several writes, since a node's first write is slow on any hardware.</summary>
    private static async Task<TimeSpan> FastestWrite(Node node)
    {
        using var client = new RawClient(node.Url);
        var writes = new List<Answer>();
        foreach (var key in (string[])["a", "b", "c"])
        {
            writes.Add(await Eventually.Holds(
                () => client.Put(key, "v"), put => put.IsSuccess, "a write", Eventually.Patience));
        }

        return writes.Min(write => write.Took);
    }
}
