using Akka.Kv.Client;

namespace KvCluster.Tests.Releases;

/// <summary>Nodes of 1.1.0-alpha.0.865 store a counter, but only an upgraded one takes its increments.</summary>
internal static class MixedRingIncrements
{
    public static async Task Check(Node upgraded, Node former)
    {
        using KvClient both = ClientOf(upgraded, former), old = ClientOf(former);
        // These keys begin at different nodes.
        foreach (var key in (string[])["a", "c"])
        {
            await old.PutAsync(key, "10");
            Assert.Equal(11, await both.IncrementAsync(key));
            Assert.Equal(12, (await both.BatchAsync([KvOperation.Increment(key)]))[0].Counter);
            await Assert.ThrowsAsync<KvRefusedException>(() => old.IncrementAsync(key));
            Assert.Equal("12", await old.GetTextAsync(key));
        }
    }

    private static KvClient ClientOf(params Node[] nodes) => new(
        new KvClientOptions { Timeout = Eventually.Patience, AttemptTimeout = Eventually.Patience / 2 }
            .WithNodes(nodes.Select(node => node.Url.AbsoluteUri)));
}
