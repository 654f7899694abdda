using System.Collections.Concurrent;
using System.Net;

namespace Akka.Kv.Client.Tests.Scripted;

/// <summary>Six nodes in the zones a, b, c, a, b, c, of which the first three hold the key.</summary>
public sealed class ReplicaRoutingTests : IDisposable
{
    private const string Key = "abc";

    /// <summary>The key's XXH64 is 44bc2cf5ad770999.</summary>
    private const int Partition = 0x44;

    private readonly FakeTimeProvider _time = new();
    private readonly Nodes _nodes = new();
    private readonly HttpClient _http;

    public ReplicaRoutingTests() => _http = new(_nodes);

    public void Dispose() => _http.Dispose();

    [Theory]
    [InlineData(null, new[] { 4, 4, 4, 0, 0, 0 })]
    [InlineData("B", new[] { 0, 12, 0, 0, 0, 0 })]
    [InlineData("elsewhere", new[] { 4, 4, 4, 0, 0, 0 })]
    public async Task The_nearest_replicas_take_turns(string? zone, int[] expected)
    {
        using var kv = Client(zone);

        Assert.Equal(expected, await Spread(() => kv.GetAsync(Key)));
        Assert.Equal(expected, await Spread(() => kv.PutAsync(Key, "v")));
        Assert.Equal(expected, await Spread(() => kv.WatchAsync(Key).FirstAsync().AsTask()));
    }

    [Fact]
    public async Task Without_the_URL_of_a_replica_a_call_stays_in_its_zone()
    {
        using var kv = Client("a", 3, 4, 5);

        Assert.Equal([0, 0, 0, 12, 0, 0], await Spread(() => kv.GetAsync(Key)));
    }

    [Fact]
    public async Task The_other_replicas_share_the_load_of_a_failed_one_and_any_healthy_node_goes_before_it()
    {
        using var kv = Client("a");
        await kv.GetAsync(Key);

        _nodes.Down = [0];
        await kv.GetAsync(Key);
        Assert.Equal([0, 6, 6, 0, 0, 0], await Spread(() => kv.GetAsync(Key)));

        _nodes.Down = [0, 1, 2];
        Assert.Equal([0, 1, 1, 12, 0, 0], await Spread(() => kv.GetAsync(Key)));
    }

    [Fact]
    public async Task Clients_in_all_zones_send_increments_to_one_replica_and_move_to_the_next_together()
    {
        using KvClient one = Client("a"), other = Client("b", 5, 4, 3, 2, 1, 0);
        Task Both() => Task.WhenAll(one.IncrementAsync(Key), other.IncrementAsync(Key));

        var first = (await Spread(Both)).IndexOf(24);
        _nodes.Down = [first];
        var second = (await Spread(Both)).IndexOf(24);

        Assert.All([first, second], node => Assert.InRange(node, 0, 2));
        Assert.NotEqual(first, second);
    }

    [Theory]
    [InlineData(400, """{"type":"urn:akka-kv:problem:no-such-route"}""")]
    [InlineData(403, """{"type":"urn:akka-kv:problem:forbidden"}""")]
    [InlineData(404, "<html>")]
    [InlineData(200, "<html>")]
    [InlineData(200, "null")]
    [InlineData(200, "{}")]
    [InlineData(200, """{"partitions":[256]}""")]
    [InlineData(Nodes.Hangs, "")]
    public async Task Nodes_that_do_not_report_their_partitions_keep_their_turns(int status, string body)
    {
        _nodes.Lookup = node => node == 0 ? ShareOf(node, holds: true) : (status, body);
        using var kv = Client("a");

        Assert.Equal([2, 2, 2, 2, 2, 2], await Spread(() => kv.GetAsync(Key)));
    }

    [Fact]
    public async Task A_move_is_followed_with_the_first_call_after_thirty_seconds()
    {
        using var kv = Client("a");
        await kv.GetAsync(Key);
        _nodes.Lookup = node => ShareOf(node, holds: node >= 3);

        _time.Advance(TimeSpan.FromSeconds(29));
        Assert.Equal([12, 0, 0, 0, 0, 0], await Spread(() => kv.GetAsync(Key)));
        _time.Advance(TimeSpan.FromSeconds(1));
        Assert.Equal(6, _nodes.Count("/v0/ring"));

        Assert.Equal([0, 0, 0, 12, 0, 0], await Spread(() => kv.GetAsync(Key)));
        Assert.Equal(12, _nodes.Count("/v0/ring"));
    }

    [Theory]
    [InlineData("http://node0,http://node1;Zone=a")]
    [InlineData("http://node0;PreferReplicas=true")]
    public async Task Nothing_is_looked_up_by_default_or_for_a_single_URL(string settings)
    {
        using var kv = new KvClient(new KvClientOptions().WithConnectionString(settings), _http);

        await kv.GetAsync(Key);

        Assert.Equal(0, _nodes.Count("/v0/ring"));
    }

    [Fact]
    public async Task A_lookup_does_not_choose_among_two_rings()
    {
        _nodes.Foreign = 0;
        using var kv = Client("a");

        var error = await Assert.ThrowsAsync<KvRefusedException>(() => kv.PutAsync(Key, "v"));

        Assert.Equal(("other-ring", 0), (error.ProblemType, _nodes.Count("/v0/entity")));
    }

    [Fact]
    public async Task A_replica_that_has_gone_to_another_ring_is_avoided()
    {
        using var kv = Client("a");
        await kv.GetAsync(Key);

        _nodes.Foreign = 0;
        await kv.GetAsync(Key);

        Assert.Equal([0, 6, 6, 0, 0, 0], await Spread(() => kv.GetAsync(Key)));
    }

    private static (int Status, string Body) ShareOf(int node, bool holds) =>
        (200, $$"""{"zone":"{{"abc"[node % 3]}}","partitions":[{{(holds ? Partition : 0)}},255]}""");

    private KvClient Client(string? zone, params int[] nodes)
    {
        var options = Clients.OptionsFor((nodes is [] ? Enumerable.Range(0, 6) : nodes).Select(n => $"http://node{n}"));
        options.PreferReplicas = true;
        options.Zone = zone;
        options.TimeProvider = _time;
        return new(options, _http);
    }

    /// <summary>How many requests each node gets from twelve calls.</summary>
    private async Task<List<int>> Spread(Func<Task> call)
    {
        var before = _nodes.Requests.Count;
        for (var turn = 0; turn < 12; turn++)
            await call().WaitAsync(Clients.Patience);
        var sent = _nodes.Requests.Skip(before).Where(request => request.Path is "/v0/entity" or "/v0/watch").ToList();
        return [.. Enumerable.Range(0, 6).Select(node => sent.Count(request => request.Node == node))];
    }

    /// <summary>Answers on the caller's thread, so a lookup already counts for the call that starts it.</summary>
    private sealed class Nodes : HttpMessageHandler
    {
        public const int Hangs = 0;

        public ConcurrentQueue<(int Node, string Path)> Requests { get; } = new();

        public Func<int, (int Status, string Body)> Lookup { get; set; } = node => ShareOf(node, holds: node < 3);

        public int[] Down { get; set; } = [];

        public int? Foreign { get; set; }

        public int Count(string path) => Requests.Count(request => request.Path == path);

        protected override Task<HttpResponseMessage> SendAsync(
            HttpRequestMessage request, CancellationToken cancellationToken)
        {
            var node = request.RequestUri!.Host[^1] - '0';
            var path = request.RequestUri.AbsolutePath;
            Requests.Enqueue((node, path));
            var (status, body) = Down.Contains(node) ? (503, Reply.ProblemJson(503, "unavailable", "not-applied"))
                : path == "/v0/ring" ? Lookup(node)
                : (request.Method == HttpMethod.Put ? 201 : 200, "7");
            if (status == Hangs)
                return new TaskCompletionSource<HttpResponseMessage>().Task.WaitAsync(cancellationToken);
            return Task.FromResult(new HttpResponseMessage((HttpStatusCode)status)
            {
                RequestMessage = request,
                Content = new StringContent(body),
                Headers = { { "ETag", "\"0000000000000001\"" }, { "Kv-Ring", node == Foreign ? "other" : "own" } },
            });
        }
    }
}
