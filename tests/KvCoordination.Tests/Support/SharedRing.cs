using Akka.Kv.Client;

namespace KvCoordination.Tests.Support;

/// <summary>Three nodes. After a test that kills one, the other tests go on without it.</summary>
[CollectionDefinition(nameof(SharedRing))]
public sealed class SharedRing()
    : RingFixture(new() { Nodes = 3, JoinsCluster = false }), ICollectionFixture<SharedRing>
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
