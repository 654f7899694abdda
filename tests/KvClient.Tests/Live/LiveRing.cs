using Akka.Kv.Client.Tests.Support;

namespace Akka.Kv.Client.Tests.Live;

/// <summary>Three real nodes, with limits for batches and pages below those that the client starts with.</summary>
[CollectionDefinition(nameof(LiveRing), DisableParallelization = true)]
public sealed class LiveRing : IAsyncLifetime, ICollectionFixture<LiveRing>
{
    private static readonly string[] Settings =
    [
        "--set", "kv.batch.max-operations=100", "--set", "kv.batch.max-result-size=1MiB",
        "--set", "kv.listing.max-limit=500", "--set", "kv.replication.deadline=10s",
    ];

    internal Cluster Cluster { get; private set; } = null!;

    public KvClient Client { get; private set; } = null!;

    public KvClientOptions Options() => Clients.OptionsFor(Cluster.Nodes.Select(node => $"{node.Url}"));

    public async Task InitializeAsync()
    {
        Cluster = await Cluster.Start(3, Settings);
        Client = new(Options());
    }

    public Task DisposeAsync()
    {
        Client.Dispose();
        Cluster.Dispose();
        return Task.CompletedTask;
    }

    internal async Task Restart(Node node)
    {
        Cluster.Launch(node, Settings);
        await node.WaitUntilReady();
    }
}
