namespace Akka.Kv.Client.Tests.Live;

[Collection(nameof(SharedRing))]
public sealed class PrefixDeletionTests(SharedRing ring)
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public async Task All_pages_of_a_prefix_go_and_its_neighbours_stay(bool isOwnClient)
    {
        var kv = ring.Client;
        var folder = $"doomed-{isOwnClient}/";
        var prefix = folder + "a&b=+%\0é";
        string[] neighbours = [prefix[..^1], folder + "a&b=+%\0ê"];
        string[] doomed = [prefix, prefix + "\U0010FFFF", .. Enumerable.Range(0, 1100).Select(i => prefix + i)];
        var puts = await kv.BatchAsync(doomed.Concat(neighbours).Select(key => KvOperation.Put(key, "v")));
        Assert.All(puts, put => Assert.Equal(KvOutcome.Succeeded, put.Outcome));
        var client = isOwnClient ? new ReleasedDecorator(kv) : (IKvClient)kv;

        Assert.Equal(doomed.Length, await client.DeletePrefixAsync(prefix));

        Assert.Equal(neighbours, await kv.ListKeysAsync(folder).Select(entry => entry.Key).ToArrayAsync());
        Assert.Equal(0, await client.DeletePrefixAsync(prefix));
    }
}
