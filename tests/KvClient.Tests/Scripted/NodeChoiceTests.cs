namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>Which of three nodes gets an increment or a conditional write.</summary>
public sealed class NodeChoiceTests : IDisposable
{
    private const string KeyOfFirst = "b";

    private readonly Func<Received, Reply>[] _scripts = [Current, Current, Current];

    /// <summary>Sorted by URL, in the order of their scripts.</summary>
    private readonly ScriptedNode[] _nodes;

    public NodeChoiceTests() =>
        _nodes = [.. _scripts.Select(_ => new ScriptedNode(Answer)).OrderBy(node => node.Url, StringComparer.Ordinal)];

    private IEnumerable<int> Counts => _nodes.Select(node => node.Requests.Count);

    public void Dispose() => Array.ForEach(_nodes, node => node.Dispose());

    [Theory]
    [InlineData(KeyOfFirst, 0)]
    [InlineData("d", 1)]
    [InlineData("a", 2)]
    public async Task A_key_has_one_node_in_every_process_and_for_any_order_of_the_URLs(string key, int node)
    {
        using KvClient one = Clients.Of(_nodes), other = Clients.Of(_nodes[1], _nodes[2], _nodes[0]);

        foreach (var kv in new[] { one, other })
        {
            await kv.IncrementAsync(key);
            await kv.TryPutAsync(key, "v", KvCondition.Absent);
            await kv.TryDeleteAsync(key, KvCondition.Present);
        }

        Assert.Equal(6, _nodes[node].Requests.Count);
    }

    [Fact]
    public async Task Increments_move_together_to_the_next_node_when_theirs_fails()
    {
        _scripts[0] = _ => Reply.Problem(503, "unavailable", "not-applied");
        using var kv = Clients.Of(_nodes);

        for (var i = 0; i < 5; i++)
            await kv.IncrementAsync(KeyOfFirst);

        Assert.Equal([1, 5, 0], Counts);
    }

    [Fact]
    public async Task Nodes_of_an_earlier_release_are_passed_over_only_for_increments()
    {
        _scripts[0] = _scripts[1] = Earlier;
        using var kv = Clients.Of(_nodes);

        Assert.Equal(7, await kv.IncrementAsync(KeyOfFirst));
        for (var i = 0; i < 3; i++)
            await kv.PutAsync(KeyOfFirst, "v");
        Assert.Equal([2, 2, 2], Counts);

        for (var i = 0; i < 3; i++)
            Assert.Equal(7, (await kv.BatchAsync([KvOperation.Increment("k")]))[0].Counter);
    }

    [Fact]
    public async Task A_ring_of_an_earlier_release_refuses_an_increment_with_the_remedy()
    {
        Array.Fill(_scripts, Earlier);
        using var kv = Clients.Of(_nodes);

        var single = await Assert.ThrowsAsync<KvRefusedException>(() => kv.IncrementAsync("k"));
        var batched = Assert.IsType<KvRefusedException>((await kv.BatchAsync([KvOperation.Increment("k")]))[0].Error);

        Assert.All([single, batched], error => Assert.EndsWith("upgrade it.", error.Message));
        Assert.Equal([2, 2, 2], Counts);
    }

    [Fact]
    public async Task A_ring_that_knows_only_plain_increments_refuses_bounds_and_expiry_changes_with_the_remedy()
    {
        Array.Fill(_scripts, WithoutBounds);
        using var kv = Clients.Of(_nodes);

        var bounded = await Assert.ThrowsAsync<KvRefusedException>(() => kv.TryIncrementAsync("k", -1, min: 0));
        var expiry = await Assert.ThrowsAsync<KvRefusedException>(() => kv.TryExpireAsync("k", ttl: null));
        var results = await kv.BatchAsync([KvOperation.TryIncrement("k", -1, min: 0)]);
        var batched = Assert.IsType<KvRefusedException>(results[0].Error);

        Assert.All([bounded, expiry, batched], error => Assert.EndsWith("upgrade it.", error.Message));
        Assert.All([bounded, expiry, batched], error => Assert.DoesNotContain("answered 400", error.Message));
        Assert.Equal([3, 3, 3], Counts);
    }

    private static Reply WithoutBounds(Received request) => request.Line.Split(' ')[0] switch
    {
        "PATCH" when !request.Line.Contains("&add=") =>
            Reply.Of(400, """{"type":"urn:akka-kv:problem:bad-parameter","parameter":"add"}"""),
        "POST" => Reply.Of(400, """{"type":"urn:akka-kv:problem:bad-batch","member":"min"}"""),
        _ => Current(request),
    };

    private static Reply Current(Received request) => request.Line.Split(' ')[0] switch
    {
        "PATCH" => Reply.Of(200, "7"),
        "POST" => Reply.Of(200, """{"results":[{"key":"k","status":200,"value":"Nw=="}]}"""),
        "DELETE" => Reply.Deleted,
        _ => Reply.Created(1),
    };

    private static Reply Earlier(Received request) => request.Line.Split(' ')[0] switch
    {
        "PATCH" => Reply.Problem(405, "method-not-allowed"),
        "POST" => Reply.Of(400, """{"type":"urn:akka-kv:problem:bad-batch","member":"op"}"""),
        _ => Current(request),
    };

    private Reply Answer(Received request) =>
        _scripts[Array.FindIndex(_nodes, node => node.Url == $"http://{request.Headers["Host"]}")](request);
}
