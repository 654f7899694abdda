namespace KvCluster.Tests.Defaults;

[Collection(nameof(DefaultRing))]
public sealed class StartTests(DefaultRing ring)
{
    [Fact]
    public void Nodes_that_start_together_serve_every_request_once_they_are_ready() =>
        ring.AssertServed(ring.FirstOperations);
}
