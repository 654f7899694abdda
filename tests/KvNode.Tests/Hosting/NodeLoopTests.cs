using System.Net;
using KvNode.Hosting;
using KvNode.Runtime;
using KvTesting.Load;
using KvTesting.Processes;

namespace KvNode.Tests.Hosting;

/// <summary>A whole node with different numbers of loops.</summary>
public sealed class NodeLoopTests : IDisposable
{
    private readonly TestFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("auto", 1, 1)]
    [InlineData("auto", 3, 1)]
    [InlineData("auto", 8, 4)]
    [InlineData("3", 2, 3)]
    [InlineData("off", 8, 0)]
    public void A_node_has_a_loop_for_every_two_cores_unless_it_is_told_otherwise(string setting, int cores, int loops)
    {
        var config = ConfigLayers.Load([], [$"kv.node.loops={setting}"]);

        Assert.Equal(loops, NodeSettings.Read(config, new ProcessLimits(1L << 30, cores)).Loops);
    }

    [Theory]
    [InlineData("off", "sqlite")]
    [InlineData("1", "sqlite")]
    [InlineData("4", "segments")]
    public async Task It_serves_many_connections_and_its_loops_end_with_it(string loops, string journal)
    {
        await using var node = await Start($"kv.node.loops={loops}", $"kv.storage.journal={journal}");
        var (all, threads) = (NodeLoops.Of(node.System).All, NodeLoops.Of(node.System).Journal);

        await Task.WhenAll(Enumerable.Range(0, 8).Select(async caller =>
        {
            using var client = ClientOf(node);
            foreach (var size in (int[])[1, 10, 200_000, 100, 9_000, 5])
            {
                var value = new string('v', size);
                Assert.Equal(HttpStatusCode.Created, (await client.Put($"k{caller}", value)).Status);
                Assert.Equal(value, (await client.Get($"k{caller}")).Body);
            }
        }));
        await node.StopAsync();

        Assert.All(all, loop => Assert.True(loop.Position.Steps > 0));
        await Task.WhenAll(all.Select(loop => loop.Ended)).WaitAsync(Eventually.Patience);
        Assert.Equal(loops != "off", threads?.Actors.Position.Steps > 0);
        await (threads?.Ended ?? Task.CompletedTask).WaitAsync(Eventually.Patience);
    }

    [Fact]
    public async Task While_a_loop_is_stuck_the_node_says_that_it_is_not_ready()
    {
        NodeErrors.Expect(2009);
        await using var node = await Start("kv.node.loops=1");
        using var hang = new ManualResetEventSlim();
        using var client = ClientOf(node);

        NodeLoops.Of(node.System).All[0].Post(new Akka.Dispatch.ActionRunnable(() => hang.Wait(Eventually.Patience)));

        await Eventually.Holds(() => !node.Status.IsReady, "the node is not ready");
        var answer = await client.Call(HttpMethod.Get, "/health/ready");
        hang.Set();
        Assert.Equal(HttpStatusCode.ServiceUnavailable, answer.Status);
        Assert.Contains("is stuck", answer.Body);
        await Eventually.Holds(() => node.Status.IsReady, "the node is ready again");
    }

    private static RawClient ClientOf(NodeHost node) => new(new Uri($"http://127.0.0.1:{node.HttpPort}"));

    private Task<NodeHost> Start(params string[] more) => NodeHost.StartAsync(
        NodeSettings.Read(ConfigLayers.Load(
            [],
            [
                "kv.node.remote-port=0", $"kv.node.data={ConfigLayers.Quote(_folder.Path)}", "kv.http.host=127.0.0.1",
                "kv.http.port=0", "kv.pbm.enabled=off", "kv.cluster.enabled=off", "kv.shutdown.idle-timeout=10ms",
                .. BusyMachine.Settings, .. more,
            ])),
        NodeErrors.Loggers, TimeProvider.System);
}
