namespace Akka.Kv.Client.Tests.Live;

/// <summary>The usual ring, with limits for batches and pages below those that the client starts with.</summary>
[CollectionDefinition(nameof(SharedRing), DisableParallelization = true)]
public sealed class SharedRing()
    : RingFixture(new() { Settings = Settings, JoinsCluster = false }), ICollectionFixture<SharedRing>
{
    private static readonly string[] Settings =
    [
        "kv.batch.max-operations=100", "kv.batch.max-result-size=1MiB", "kv.listing.max-limit=500",
        "kv.replication.deadline=10s",
    ];
}
