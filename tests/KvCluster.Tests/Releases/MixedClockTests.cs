namespace KvCluster.Tests.Releases;

/// <summary>All clocks jump two days ahead in a ring with nodes of 1.1.0-alpha.0.1776, which hold no jump.</summary>
public sealed class MixedClockTests : IDisposable
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(30);

    private readonly Cluster _cluster = Cluster.Of(3);
    private readonly JumpingClocks _clocks;
    private readonly RawClient _upgraded;

    public MixedClockTests()
    {
        NodeErrors.Expect(2121);
        _clocks = new JumpingClocks(_cluster.Nodes);
        _upgraded = new RawClient(_cluster[2].Url);
    }

    [Fact, Needs(Need.Releases, Need.SlowDisks)]
    public async Task An_upgraded_majority_holds_the_jump_and_the_older_node_keeps_the_values_too()
    {
        await StartWithValue(older: 1);
        using var older = new RawClient(_cluster[0].Url);

        _clocks.Jump();
        await StatusSays("(48 h) ahead, and values");
        await Eventually.Holds(() => older.Put("k", "v"), put => (int?)put.Status == 503, "it is outvoted", Limit);
        Assert.True((await _upgraded.Put("meanwhile", "v", "ack=3")).IsSuccess);
        Assert.Equal("v", (await older.Get("session")).Body);

        _clocks.Correct();
        await Eventually.Holds(() => older.Put("k", "v"), put => put.IsSuccess, "the older node writes again", Limit);
        await Eventually.Holds(Status, status => !status.Contains("have jumped"), "the warning has ended", Limit);
        Assert.Equal("v", (await _upgraded.Get("session", "ack=3")).Body);
    }

    [Fact, Needs(Need.Releases, Need.SlowDisks)]
    public async Task An_older_majority_decides_at_once()
    {
        await StartWithValue(older: 2);

        _clocks.Jump();
        await Eventually.Holds(() => _upgraded.Get("session"), get => (int?)get.Status == 404, "it expires", Limit);
        await Eventually.Holds(() => _upgraded.Put("k", "v", "ack=3"), put => put.IsSuccess, "all write", Limit);

        _clocks.Correct();
        await StatusSays("ahead of the nodes");
    }

    public void Dispose()
    {
        _upgraded.Dispose();
        _cluster.Dispose();
        _clocks.Dispose();
    }

    private async Task StartWithValue(int older)
    {
        var released = new ReleasedBuild(ReleasedBuild.BeforeVetoes);
        await released.Make();
        foreach (var node in _cluster.Nodes.Take(older))
            node.Binary = released.Node;
        await _cluster.StartStopped();
        foreach (var node in _cluster.Nodes)
        {
            using var client = new RawClient(node.Url);
            await Eventually.Holds(
                () => client.Put("session", "v", "ack=3&ttl=1d"), put => put.IsSuccess, "all have met", Limit);
        }
    }

    private async Task<string> Status() => (await _upgraded.Call(HttpMethod.Get, "/v0/cluster")).Body;

    private Task<string> StatusSays(string text) =>
        Eventually.Holds(Status, status => status.Contains(text), $"the status says '{text}'", Limit);
}
