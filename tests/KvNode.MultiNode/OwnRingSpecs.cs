namespace KvNode.MultiNode;

/// <summary>A node that has a ring of its own, and two that count it as a member of theirs.</summary>
public sealed class OwnRingSpecs : IAsyncLifetime
{
    private readonly TestFolder _folder = new();
    private readonly TestNode[] _nodes;
    private readonly HttpClient _client = new();

    public OwnRingSpecs() => _nodes =
    [
        .. Enumerable.Range(0, 3).Select(i => new TestNode(Path.Combine(_folder.Path, $"{i}"), TimeSpan.Zero, null)),
    ];

    private string[] Ring => [.. _nodes.Select(node => node.Address)];

    public Task InitializeAsync() => Task.CompletedTask;

    public async Task DisposeAsync()
    {
        foreach (var node in _nodes)
            await node.DisposeAsync();
        _client.Dispose();
        _folder.Dispose();
    }

    [Fact]
    public async Task A_node_once_started_alone_refuses_all_requests_and_the_others_serve_on()
    {
        NodeErrors.Expect(2206);
        await StartOnceAlone();

        Assert.Equal(503, await Health(_nodes[0]));
        Assert.Equal(503, (int?)(await _nodes[0].Client.Put("k", "v")).Status);
        Assert.Equal(503, (int?)(await _nodes[0].Client.Get("alone")).Status);
        Assert.Equal(200, await Health(_nodes[1]));
        Assert.True((await _nodes[1].Client.Put("k", "v")).IsSuccess);
        Assert.Equal("v", (await _nodes[2].Client.Get("k")).Body);
    }

    [Fact, Needs(Need.Time)]
    public async Task Without_the_file_ring_it_joins_the_others_and_brings_what_it_holds()
    {
        NodeErrors.Expect(2206);
        await StartOnceAlone();
        Assert.True((await _nodes[1].Client.Put("k", "v")).IsSuccess);

        await _nodes[0].Stop();
        File.Delete(Path.Combine(_nodes[0].DataFolder, "ring"));
        await _nodes[0].Start(Ring);

        Assert.Equal(200, await Health(_nodes[0]));
        Assert.Equal("v", (await _nodes[0].Client.Get("k")).Body);
        Assert.Equal("before", (await _nodes[1].Client.Get("alone", "ack=3")).Body);
    }

    private async Task StartOnceAlone()
    {
        await _nodes[0].Start([]);
        Assert.True((await _nodes[0].Client.Put("alone", "before")).IsSuccess);
        await _nodes[0].Stop();
        await Task.WhenAll(_nodes.Select(node => node.Start(Ring)));
        await _nodes[1..].HaveMet();
        await _nodes[1..].AreReady();
    }

    private async Task<int> Health(TestNode node) => (int)(
        await _client.GetAsync(new Uri($"http://127.0.0.1:{node.Host.HttpPort}/health/ready"))).StatusCode;
}
