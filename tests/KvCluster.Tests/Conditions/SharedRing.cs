namespace KvCluster.Tests.Conditions;

/// <summary>Three nodes for all tests of a collection. A test that stops one starts it again.</summary>
[CollectionDefinition(nameof(SharedRing))]
public sealed class SharedRing : ICollectionFixture<SharedRing>, IAsyncLifetime
{
    internal Cluster Cluster { get; private set; } = null!;

    internal IReadOnlyList<KvClient> Clients { get; private set; } = [];

    public async Task InitializeAsync()
    {
        Cluster = await Cluster.Start(3);
        Clients = [.. Cluster.Nodes.Select(node => new KvClient(node.Url))];
        await WaitUntilServing();
    }

    /// <summary>Cold nodes on a busy machine may miss the deadline of their first requests.</summary>
    public async Task WaitUntilServing()
    {
        foreach (var client in Clients)
        {
            await Eventually.Holds(
                () => client.DeleteIf("If-None-Match: *", "nothing"), answer => answer.IsSuccess,
                "a conditional write", TimeSpan.FromSeconds(30));
        }
    }

    public Task DisposeAsync()
    {
        foreach (var client in Clients)
            client.Dispose();
        Cluster?.Dispose();
        return Task.CompletedTask;
    }
}
