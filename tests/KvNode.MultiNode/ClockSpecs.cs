namespace KvNode.MultiNode;

/// <summary>The nodes' wall clocks differ.</summary>
public sealed class ClockSpecs
{
    private static readonly TimeSpan Right = TimeSpan.Zero;

    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(20);

    [Fact]
    public async Task Three_nodes_one_ahead_beyond_the_allowed_drift_takes_no_writes_and_drags_nobody_along()
    {
        NodeErrors.Expect(2121);
        await using var cluster = await TestCluster.Start(Right, Right, TimeSpan.FromHours(1));
        // It takes two readings to be outvoted, and a slow answer makes the difference look smaller.
        await Eventually.Holds(
            () => cluster[2].Host.Status.Reason?.Contains("clock is 3600 s ahead") == true, "it has read both clocks");

        var ahead = await cluster[2].Client.Put("k", "from the future");
        var right = await cluster[0].Client.Put("k", "of today");

        Assert.Equal(503, (int?)ahead.Status);
        Assert.Contains("\"outcome\":\"not-applied\"", ahead.Body);
        Assert.Contains("clock is 3600 s ahead", ahead.Body);
        Assert.True(right.IsSuccess, right.ToString());
        var bound = DateTimeOffset.UtcNow.AddMinutes(1).ToUnixTimeMilliseconds();
        var held = await Eventually.Holds(() => cluster.Held("k"), all => all[0] is not null, "it is stored", Limit);
        Assert.InRange(held[0]!.Version.Milliseconds, 0, bound);
    }

    /// <summary>It cannot know that its clock is an hour ahead.</summary>
    [Fact]
    public async Task A_node_that_is_alone_at_first_stores_nothing_that_the_other_one_refuses()
    {
        using var folder = new TestFolder();
        await using var alone = new TestNode(Path.Combine(folder.Path, "a"), TimeSpan.FromHours(1), relay: null);
        await using var other = new TestNode(Path.Combine(folder.Path, "b"), Right, relay: null);
        string[] ring = [alone.Address, other.Address];
        await alone.Start(ring);
        Assert.Equal(504, (int?)(await alone.Client.Put("k", "nowhere", "ack=2&from=2&timeout=1000")).Status);
        Assert.True((await alone.Client.Put("k", "alone", "ack=1&from=2")).IsSuccess);
        Assert.Equal("alone", (await alone.Client.Get("k", "ack=1&from=2")).Body);

        await other.Start(ring);

        await Eventually.Holds(
            () => other.Client.Get("k", "ack=2&from=2"), read => read.Body == "alone", "both have it", Limit);
        Assert.True((await other.Client.Put("k", "later", "ack=2&from=2")).IsSuccess);
        Assert.Equal("later", (await alone.Client.Get("k", "ack=2&from=2")).Body);
    }
}
