namespace KvCluster.Tests.Conditions;

/// <summary>
/// The usual ring, for all tests of a collection. A test that stops a node starts it again. The nodes form no
/// Akka.Cluster; those of <c>Defaults</c> do.
/// </summary>
[CollectionDefinition(nameof(SharedRing))]
public sealed class SharedRing : RingFixture, ICollectionFixture<SharedRing>
{
    public SharedRing()
        : base(new RingOptions { JoinsCluster = false }) => Clients = [.. Urls.Select(url => new RawClient(url))];

    /// <summary>One for each node. They neither retry nor fail over.</summary>
    public IReadOnlyList<RawClient> Clients { get; }

    /// <summary>
    /// The first transaction raises the ring's level, and is slow on a cold node. No test should depend on whether
    /// another has run it.
    /// </summary>
    public override async Task InitializeAsync()
    {
        await base.InitializeAsync();
        foreach (var client in Clients)
        {
            await Eventually.Holds(
                () => client.Transact(new { op = "delete", key = "nothing" }), answer => answer.IsSuccess,
                "a transaction through each node", Eventually.Patience);
        }
    }

    public override Task DisposeAsync()
    {
        foreach (var client in Clients)
            client.Dispose();
        return base.DisposeAsync();
    }
}
