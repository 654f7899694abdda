using Akka.Kv.Client;

namespace KvCoordination.Tests.Support;

/// <summary>The usual ring. After a test that kills a node, the other tests go on without it.</summary>
[CollectionDefinition(nameof(SharedRing))]
public sealed class SharedRing() : RingFixture(new() { JoinsCluster = false }), ICollectionFixture<SharedRing>
{
    public override async Task InitializeAsync()
    {
        await base.InitializeAsync();
        // A node's first acquisition is slow, and would use up a short lease.
        foreach (var url in Urls)
        {
            using var client = new KvClient(url.AbsoluteUri);
            await (await client.AcquireLeaseAsync($"warm-up-{url.Port}")).ReleaseAsync();
        }
    }

    /// <summary>Kills the node that a new client asks first.</summary>
    public Task KillNode() => Cluster[0].Kill();
}
