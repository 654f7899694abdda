namespace KvNode.MultiNode;

/// <summary>One of three nodes stops, and starts again.</summary>
public sealed class StopSpecs : IAsyncLifetime
{
    /// <summary>The deadline of the requests here: an answer that comes sooner has not waited for it.</summary>
    private static readonly TimeSpan Deadline = TimeSpan.FromSeconds(30);

    private TestCluster _cluster = null!;

    public async Task InitializeAsync() => _cluster = await TestCluster.Start(3);

    public async Task DisposeAsync() => await _cluster.DisposeAsync();

    [Fact]
    public async Task Three_nodes_one_stopped_a_request_for_its_key_alone_fails_at_once()
    {
        var key = _cluster.KeyOn(_cluster[2]);
        await _cluster[2].Stop();

        foreach (var node in new[] { _cluster[0], _cluster[1] })
        {
            foreach (var answer in new[]
            {
                await node.Client.Put(key, "v", "ack=1&from=1&timeout=30000"),
                await node.Client.Get(key, "ack=1&from=1&timeout=30000"),
                await node.Client.Delete(key, "ack=1&from=1&timeout=30000"),
            })
            {
                Assert.Equal(504, (int?)answer.Status);
                Assert.Contains("Not Enough Replicas", answer.Body);
                Assert.True(answer.Took < Deadline, answer.ToString());
            }
        }
    }

    [Fact]
    public async Task Three_nodes_one_restarted_on_its_data_and_port_is_asked_by_the_first_request()
    {
        Assert.True((await _cluster[0].Client.Put("before", "v", "ack=3&from=3")).IsSuccess);
        await _cluster[2].Stop();
        await _cluster.Start(_cluster[2]);

        foreach (var node in _cluster.Nodes)
        {
            var written = await node.Client.Put($"through {node.Address}", "v", "ack=3&from=3");
            Assert.True(written.IsSuccess, written.ToString());
        }

        Assert.NotNull((await _cluster.Held("before"))[2]);
    }
}
