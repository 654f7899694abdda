namespace KvCluster.Tests.Conditions;

/// <summary>The usual ring, for all tests of a collection. A test that stops a node starts it again.</summary>
[CollectionDefinition(nameof(SharedRing))]
public sealed class SharedRing : RingFixture, ICollectionFixture<SharedRing>
{
    public SharedRing() => Clients = [.. Urls.Select(url => new KvClient(url))];

    /// <summary>One for each node. They neither retry nor fail over.</summary>
    public IReadOnlyList<KvClient> Clients { get; }

    public override Task DisposeAsync()
    {
        foreach (var client in Clients)
            client.Dispose();
        return base.DisposeAsync();
    }
}
