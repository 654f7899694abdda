using KvTesting.Postgres;

namespace KvNode.Tests.Storage.Postgres;

/// <summary>A node whose standby lags. It is alone in its ring, so that no peer reveals or hides a loss.</summary>
[Needs(Need.Postgres)]
public sealed class PostgresFailoverTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("kv-postgres-").FullName;
    private readonly PostgresServer _primary = new();
    private readonly PostgresAddress _address;

    public PostgresFailoverTests() => _address = new PostgresAddress(_primary);

    public void Dispose()
    {
        _address.Dispose();
        _primary.Dispose();
        Directory.Delete(_root, recursive: true);
    }

    [Fact]
    public async Task A_lost_flush_stops_the_node_and_the_next_start_replays_its_events()
    {
        await using var node = await Start();
        await node.Put("key");
        using var standby = _primary.StartStandby();
        await node.Flush();

        FailOverTo(standby);

        await Stops(node);
        await using var restarted = await Start();
        await restarted.Has("key");
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task A_lost_event_stops_the_node_and_the_next_start_knows_of_the_loss(bool isFlushed)
    {
        await using var node = await Start();
        await node.Put("kept");
        using var standby = _primary.StartStandby();
        await node.Put("lost");
        if (isFlushed)
            await node.Flush();

        FailOverTo(standby);
        // This stands in for the probe of the storage, which these nodes lack.
        if (!isFlushed)
            Assert.False(await node.TryPut("refused"));

        await Stops(node);
        Assert.Contains("this node has lost data", (await Assert.ThrowsAnyAsync<IOException>(Start)).Message);
    }

    private static async Task Stops(PostgresNode node)
    {
        await Eventually.Holds(() => node.Host.WhenEnded.IsCompleted, "the node stops");
        await node.Host.StopAsync();
    }

    private void FailOverTo(PostgresServer standby)
    {
        NodeErrors.Expect(2405, 2464);
        _primary.Kill();
        standby.Promote();
        _address.LeadTo(standby);
    }

    /// <summary>A save of the history would be one more commit whose loss shows.</summary>
    private Task<PostgresNode> Start() =>
        PostgresNode.Start(_root, _address.ConnectionString, "kv.peers.history-interval=1h");
}
